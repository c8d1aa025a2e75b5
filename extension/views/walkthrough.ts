// The walkthrough in VS Code's Get Started. `npm run walkthrough` paints its pictures.

/** Context keys that complete a step. VS Code does not notice the commands that a CodeLens, a picker or the cluster view runs. */
export const walkthroughKeys = {
  applied: 'kubelab.tried.apply',
  sent: 'kubelab.tried.packet',
  broke: 'kubelab.tried.fault',
  repaired: 'kubelab.tried.repair',
} as const;

const steps = [
  {
    id: 'sample',
    title: 'Apply a manifest',
    text: 'The sample asks for three web servers behind one Service. It opens together with a simulated cluster, and the line above its Deployment counts the ready pods. In your own files, click **Apply** in that line.',
    button: link('Apply the Sample', 'applySample'),
    altText: 'The sample application: the Service web leads to a Deployment with three ready pods.',
    completionEvents: [`onContext:${walkthroughKeys.applied}`],
  },
  {
    id: 'replay',
    title: 'Replay what happened',
    text: 'Follow your manifest from kubectl through the API server, etcd and the scheduler to the pods. Step with the arrows below the diagram, and click **Why?** to see the cause of a step.',
    button: link('Replay the Apply', 'showTrace', 'first-app.yaml'),
    altText: 'The architecture diagram with numbered steps. The scheduler is choosing a node for each pod.',
    completionEvents: ['onCommand:kubelab.showTrace'],
  },
  {
    id: 'request',
    title: 'Follow a request',
    text: 'See how a visitor reaches your application. The load balancer picks a node, and the rules of kube-proxy pick a pod. Try it a few times: the path changes.',
    button: link('Send a Request', 'sendPacket', { plural: 'services', name: 'web' }),
    altText: 'A packet travels from a client through the load balancer and the rules of kube-proxy to a pod.',
    completionEvents: [`onContext:${walkthroughKeys.sent}`],
  },
  {
    id: 'failure',
    title: 'Survive a node failure',
    text: 'Kubernetes notices a dead node within a minute, then waits five more before it replaces the pods. Click **Skip ahead** in the diagram to skip each wait, until **web** has recovered.',
    button: link('Switch node-1 Off', 'applyFault', { fault: 'switch-off', target: 'node-1', parameters: {}, isExplained: true }),
    altText: 'The node node-1 is switched off. A countdown shows when its pod will be evicted.',
    completionEvents: [`onContext:${walkthroughKeys.broke}`],
  },
  {
    id: 'recovery',
    title: 'Bring the node back',
    text: 'The node reports to the control plane again, and removes any pod that was replaced meanwhile. Your application has three ready pods, and you did not have to change it.',
    button: link('Switch node-1 On', 'repairAllFaults'),
    altText: 'All three nodes are ready again, and the application has three ready pods.',
    completionEvents: [`onContext:${walkthroughKeys.repaired}`],
  },
  {
    id: 'open',
    title: 'Start the course',
    text: 'Learn one component at a time, with tasks that the cluster checks. The first lesson takes three minutes. Drills and mock exams prepare you for the CKA and CKAD.',
    button: link('Open the Course', 'openLesson'),
    altText: 'The diagram as the course begins: only kubectl, the API server and the pods stand out.',
    completionEvents: ['onCommand:kubelab.openLesson', 'onContext:kubelab.lesson'],
  },
];

export const walkthrough = {
  id: 'course',
  title: 'Learn Kubernetes',
  description: 'Five minutes with a simulated cluster.',
  steps: steps.map(({ text, button, altText, ...step }) => {
    const file = (theme: string): string => `media/walkthrough/${step.id}-${theme}.svg`;
    const image = { light: file('light'), dark: file('dark'), hc: file('hc'), hcLight: file('hc-light') };
    return { ...step, description: `${text}\n${button}`, media: { image, altText } };
  }),
};

function link(label: string, command: string, ...args: readonly unknown[]): string {
  return `[${label}](command:kubelab.${command}${args.length === 0 ? '' : `?${encodeURIComponent(JSON.stringify(args))}`})`;
}
