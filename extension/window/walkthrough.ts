// The steps of Get Started. VS Code's walkthrough is their entrance and checklist, and `extension/tour/` guides through
// them.

/** `npm run tool -- walkthrough` paints these. */
const ALT_TEXTS = {
  sample: 'The sample application: the Service web leads to a Deployment with three ready pods.',
  replay: 'The architecture diagram with numbered steps. The scheduler is choosing a node for each pod.',
  request: 'A packet travels from a client through the load balancer and the rules of kube-proxy to a pod.',
  recovery: 'The three pods of the sample on their nodes.',
  kubectl: 'A terminal in which kubectl lists the sample’s Deployment and its three running pods.',
  failure: 'The node node-1 is switched off. A countdown shows when its pod will be evicted.',
  open: 'The diagram as the course begins: only kubectl, the API server and the pods stand out.',
};

export const tourSteps = [
  {
    id: 'sample',
    title: 'Apply a manifest',
    picture: 'sample',
    text: 'Run three web servers. A guide opens beside the sample and its cluster.',
  },
  {
    id: 'read',
    title: 'Read the manifest',
    picture: 'sample',
    text: 'See what each line means, and which part of Kubernetes acts on it.',
  },
  {
    id: 'replay',
    title: 'Watch what happened',
    picture: 'replay',
    text: 'Follow your manifest from kubectl to the pods.',
  },
  { id: 'request', title: 'Open your app', picture: 'request', text: 'Visit its page, and see which pod answers.' },
  {
    id: 'typo',
    title: 'Fix a typo',
    picture: 'sample',
    text: 'The editor underlines an error as you type, and offers a quick fix.',
  },
  {
    id: 'forecast',
    title: 'Change the manifest',
    picture: 'sample',
    text: 'Read what Apply will do before you click it.',
  },
  {
    id: 'inside',
    title: 'Look inside a pod',
    picture: 'recovery',
    text: 'See its container, its process and its history.',
  },
  {
    id: 'kubectl',
    title: 'Use kubectl and the tree',
    picture: 'kubectl',
    text: 'List your pods in a terminal, and find them in the Resources tree.',
  },
  {
    id: 'failure',
    title: 'Survive a node failure',
    picture: 'failure',
    text: 'Switch a node off, and watch your application recover.',
  },
  {
    id: 'open',
    title: 'Start the course',
    picture: 'open',
    text: 'Learn one idea at a time, with tasks that the cluster checks.',
  },
] as const;

export type StepId = (typeof tourSteps)[number]['id'];

/** The context key that ticks the step. */
export function stepKey(id: StepId): string {
  return `kubelab.tried.${id}`;
}

export const walkthrough = {
  id: 'course',
  title: 'Learn Kubernetes',
  description: 'Five minutes with a simulated cluster.',
  steps: tourSteps.map(({ id, title, text, picture }) => {
    const file = (theme: string): string => `media/walkthrough/${picture}-${theme}.svg`;
    const image = { light: file('light'), dark: file('dark'), hc: file('hc'), hcLight: file('hc-light') };
    const completionEvents = id === 'open' ? ['onCommand:kubelab.openLesson', 'onContext:kubelab.lesson'] : [];
    return {
      id,
      title,
      completionEvents: [`onContext:${stepKey(id)}`, ...completionEvents],
      description: `${text}\n${buttonOf(id)}`,
      media: { image, altText: ALT_TEXTS[picture] },
    };
  }),
};

function buttonOf(id: StepId): string {
  if (id === 'open') return '[Open the Course](command:kubelab.openLesson)';
  return `[${id === 'sample' ? 'Get Started' : 'Show Me'}](command:kubelab.getStarted?${encodeURIComponent(JSON.stringify([id]))})`;
}
