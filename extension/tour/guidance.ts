// Decides what a step of Get Started says and offers, from the state of the sample and the cluster. Pure.
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import type { StepId } from '../window/walkthrough.ts';

/** The labels of the buttons. */
export const OPERATIONS = {
  apply: 'Apply the Sample',
  explainLine: 'Explain a Line for Me',
  replay: 'Play the Replay',
  openPage: 'Open the Page',
  makeTypo: 'Make a Typo',
  showFix: 'Show the Quick Fix',
  edit: 'Change the Number for Me',
  applyEdit: 'Apply the Change',
  lookInside: 'Look Inside a Pod',
  listPods: 'Run kubectl get pods',
  showTree: 'Show the Tree',
  switchOff: 'Switch a Node Off',
  skip: 'Jump Six Minutes Ahead',
  switchOn: 'Switch the Node On',
  resume: 'Resume the Cluster',
  openCourse: 'Open the Course',
} as const;

export type Operation = keyof typeof OPERATIONS;

export interface TourFacts {
  /** Undefined while the sample is not in the cluster. */
  readonly pods: { readonly wanted: number; readonly ready: number } | undefined;
  readonly isPaused: boolean;
  readonly hasError: boolean;
  /** The replicas in the file. */
  readonly written: number | undefined;
  /** The node that this step has switched off. */
  readonly failed: { readonly node: string; readonly hasPods: boolean } | undefined;
  /** What the user has done in this step, with its buttons or without them. */
  readonly operations: ReadonlySet<Operation>;
}

export interface Guidance {
  readonly text: readonly string[];
  readonly operation?: Operation;
  readonly isDone?: boolean;
}

type RunningFacts = TourFacts & { readonly pods: NonNullable<TourFacts['pods']> };

export function guidanceOf(step: StepId, facts: TourFacts): Guidance {
  const { pods } = facts;
  if (step === 'open') return COURSE;
  if (step === 'typo') return typo(facts);
  if (facts.isPaused) return { text: ['The cluster is paused, so nothing in it can change.'], operation: 'resume' };
  if (pods === undefined)
    return step === 'sample' ? FIRST : { text: ['This step needs the sample in the cluster.'], operation: 'apply' };
  return { sample, read, replay, request, forecast, inside, kubectl, failure }[step]({ ...facts, pods });
}

const FIRST: Guidance = {
  text: [
    '**first-app.yaml** is a manifest. It asks Kubernetes for three web servers behind one address.',
    'The picture is dashed until you send it to the simulated cluster. In your own files, click **Apply** above the text.',
  ],
  operation: 'apply',
};

const COURSE: Guidance = {
  text: [
    'The course teaches one idea at a time, with tasks that the cluster checks. The first lesson takes three minutes.',
    'Later, **Apply Folder** in a folder’s menu runs your own project.',
  ],
  operation: 'openCourse',
};

function readyText({ pods: { ready, wanted } }: RunningFacts): string {
  return `**${ready} of ${counted(wanted, 'pod')} ${ready === 1 ? 'is' : 'are'} ready.**`;
}

function isUp({ pods }: RunningFacts): boolean {
  return pods.ready === pods.wanted;
}

function sample(facts: RunningFacts): Guidance {
  return {
    text: [
      `${readyText(facts)} Each pod runs one web server, and the picture shows how visitors reach them.`,
      'The line above `apiVersion` in the file shows the same count.',
    ],
    isDone: isUp(facts),
  };
}

function read({ operations }: TourFacts): Guidance {
  if (!operations.has('explainLine'))
    return {
      text: [
        'The grey notes say what each line does. They aren’t part of the file.',
        'Click a line to learn more, for example `replicas: 3`.',
      ],
      operation: 'explainLine',
    };
  return {
    text: [
      'The picture lights up what the line is about, and the card below it says which part of Kubernetes acts on it. Try a few more lines.',
      'In your own files, the speech bubble at the top of the editor turns the notes on. It’s called **Explain This File**.',
    ],
    isDone: true,
  };
}

function replay({ operations }: TourFacts): Guidance {
  return {
    text: [
      'These are the parts of Kubernetes that started your pods. You don’t need to learn their names yet.',
      'Play the replay to follow your manifest through them. Each step marks the lines that it used, and **Explain** tells you why it happened.',
    ],
    operation: 'replay',
    isDone: operations.has('replay'),
  };
}

function request({ operations }: TourFacts): Guidance {
  const isDone = operations.has('openPage');
  const text = isDone
    ? 'The tab **App: web** shows the answer, and names the pod that gave it. Reload the page, and another pod may answer.'
    : 'The Service **web** gives your pods one address. Visit it as a browser would.';
  return { text: [text], operation: 'openPage', isDone };
}

function typo({ hasError, operations }: TourFacts): Guidance {
  if (hasError)
    return {
      text: ['The error is underlined. Show its quick fix, then click the first entry in the list.'],
      operation: 'showFix',
    };
  if (operations.has('makeTypo'))
    return {
      text: ['The file is valid again. On any underline, **Ctrl+.** (**⌘.** on a Mac) shows the quick fixes.'],
      isDone: true,
    };
  return {
    text: ['The editor checks a manifest as you type. Misspell `replicas` in the file, or use this button.'],
    operation: 'makeTypo',
  };
}

function forecast(facts: RunningFacts): Guidance {
  const { written, pods, operations } = facts;
  if (written !== undefined && written !== pods.wanted)
    return {
      text: ['Read the line above `apiVersion`. **Apply** now says what it will do. The cluster has not changed yet.'],
      operation: 'applyEdit',
    };
  if (operations.has('applyEdit'))
    return { text: [`${readyText(facts)} You name the result, and Kubernetes finds the steps.`], isDone: isUp(facts) };
  return {
    text: ['`replicas` is the number of pods. Type another number in the file, or use this button.'],
    operation: 'edit',
  };
}

function inside({ operations }: TourFacts): Guidance {
  const isDone = operations.has('lookInside');
  const text = isDone
    ? 'The cluster view now shows one pod, with its container and its history. Click a part to have it explained.'
    : 'A pod has containers, processes and ports. You can open any pod, node or controller.';
  return { text: [text], operation: 'lookInside', isDone };
}

function kubectl({ operations }: TourFacts): Guidance {
  if (!operations.has('listPods'))
    return {
      text: [
        'At work, most people talk to a cluster with a command called kubectl. It’s built into this terminal.',
        'Type `kubectl get pods` there, or use this button.',
      ],
      operation: 'listPods',
    };
  return {
    text: [
      'kubectl and the picture show the same cluster, so a change in one appears in the other.',
      'If you’d rather click than type, the **Resources** tree lists the same objects. Right-click one to see what you can do with it.',
    ],
    operation: 'showTree',
    isDone: true,
  };
}

function failure(facts: RunningFacts): Guidance {
  const { failed, operations } = facts;
  if (failed === undefined)
    return operations.has('switchOff')
      ? { text: [`The node is on again. ${readyText(facts)}`], isDone: isUp(facts) }
      : {
          text: ['Pods run on machines called nodes. What happens to your application if one fails?'],
          operation: 'switchOff',
        };
  const { node, hasPods } = failed;
  if (!hasPods && isUp(facts))
    return {
      text: [`Kubernetes has replaced the lost pods on other nodes, without your help. ${readyText(facts)}`],
      operation: 'switchOn',
    };
  if (operations.has('skip'))
    return { text: [`The other nodes have not taken over all pods of **${node}** yet.`], operation: 'switchOn' };
  return {
    text: [
      `**${node}** is off. Kubernetes notices that within a minute, and waits five more before it replaces the pods.`,
    ],
    operation: 'skip',
  };
}
