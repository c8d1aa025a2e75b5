// Paints the pictures of VS Code's walkthrough from simulated clusters that do what its steps ask for.
import { readFileSync } from 'node:fs';
import type { FileTheme } from '../../lab-cluster/pictures/paint/file-styles.ts';
import { svgFile } from '../../lab-cluster/pictures/svg-file.ts';
import { completeWalk } from '../../lab-cluster/cluster/observe/observe-request.ts';
import { type Cluster, flowOf } from '../../lab-cluster/index.ts';
import { playScenario } from '../../lab-cluster/testing/fixtures/flow-scenarios.ts';
import { architectureFile } from '../../lab-cluster/explain/view-model/architecture/architecture-file.ts';
import { applyDelta, emptyPicture } from '../store/picture.ts';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import { terminalFile } from './terminal-picture.ts';
import { requestFile } from '../../lab-cluster/pictures/request/request-file.ts';

type Painter = (theme: FileTheme) => string;

const files = { 'first-app.yaml': readFileSync('walkthroughs/samples/first-app.yaml', 'utf8') };
const APPLY = 'kubectl apply -f first-app.yaml';
/** The narrowest diagram, because a laptop shows a picture about 430 pixels wide. */
const SIZE = { width: 500, height: 440 };

/** A painter for the name of each picture. */
export function walkthroughPainters(): Readonly<Record<string, Painter>> {
  const { cluster, root } = playScenario({ action: APPLY }, files);
  const application = cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, cluster.verdicts()));
  const flow = flowOf(cluster, root);
  const scheduling = flow.steps.find(({ actors }) => actors[0].part === 'scheduler');
  const request = playScenario({ setup: APPLY, action: 'kubelab packet service/web' }, files);
  const path = request.walk && completeWalk(request.cluster, request.walk).flow?.path;
  if (path === undefined) throw new Error('the request has no path');
  const failure = playScenario({ setup: APPLY, action: 'kubelab fault apply switch-off node-1', seconds: 70 }, files);
  const recovery = playScenario(
    {
      setup: `${APPLY}; sleep 10; kubelab fault apply switch-off node-1; sleep 380`,
      action: 'kubelab fault repair all',
      seconds: 60,
    },
    files,
  );
  const shell = new ScriptRunner(request.cluster, { files });
  const typed = ['kubectl get deployments', 'kubectl get pods'].map((line) => ({
    line,
    output: shell.run(line).output,
  }));
  return {
    kubectl: (theme) => terminalFile(typed, theme),
    sample: (theme) => svgFile(application, { theme, title: 'first-app.yaml', width: 440, height: 520 }),
    replay: architecture(cluster, { flow, step: scheduling?.number, nowUs: scheduling?.atUs }),
    request: (theme) => requestFile(path, undefined, { ...SIZE, theme }),
    failure: architecture(failure.cluster, {}),
    recovery: architecture(recovery.cluster, {}),
    open: architecture(cluster, { taught: ['you', 'kubectl', 'api', 'pod'] }),
  };
}

function architecture(cluster: Cluster, scene: Omit<Parameters<typeof architectureFile>[0], 'picture'>): Painter {
  const picture = applyDelta(emptyPicture, { ...cluster.picture(scene.nowUs), reset: true });
  return (theme) => architectureFile({ ...SIZE, ...scene, picture }, { theme });
}
