// Holds the picture of a request against the access logs of random applications. KUBELAB_APPLICATIONS=N tries N of
// them.
import { expect, test } from 'vitest';
import { latestAction } from '../../../cluster/observe/observe-actions.ts';
import { flowOf } from '../../../cluster/observe/observe-flow.ts';
import type { RequestPath } from '../../../pictures/request/request-types.ts';
import { auditPath } from '../../../pictures/request/testing.ts';
import { flowProblems } from '../../../testing/fixtures/flow-problems.ts';
import { pathText } from '../../../testing/fixtures/path-text.ts';
import { PATH, randomTiers } from '../../../testing/fixtures/random-tiers.ts';
import { startScenario } from '../../../testing/fixtures/request-scenarios.ts';
import { fingerprintOf } from '../../../testing/sessions/random-session.ts';
import { sampleSeeds } from '../../../testing/slice.ts';

const SEEDS = sampleSeeds('random tiers', Number(process.env['KUBELAB_APPLICATIONS'] ?? 8));
const loggingIn = (namespace: string): string => `for pod in $(kubectl -n ${namespace} get pods -o name); do
  kubectl -n ${namespace} logs $pod | grep -q '"GET ${PATH}' && echo pods/${namespace}/\${pod#pod/}; done`;

function depthOf(path: RequestPath, call: number | undefined): number {
  return call === undefined ? -1 : 1 + depthOf(path, path.calls[call]?.parent);
}

test.each(SEEDS)(
  'the picture of application %i has the pods that got the request, and its cross at the fault',
  (seed) => {
    const { setup, send, names, entrance, fault } = randomTiers(seed);
    const { cluster, shell } = startScenario({
      options: { seed, kubernetes: seed % 2 === 0 ? '1.34' : 'latest', workers: 2 + (seed % 3) },
      setup,
    });
    const { exitCode } = shell.run(send);
    const before = fingerprintOf(cluster);
    const flow = flowOf(cluster, latestAction(cluster.actions(1))?.root ?? 0);
    expect(fingerprintOf(cluster)).toBe(before);
    const path = flow.path as RequestPath;
    const about = `${entrance} to ${names.join(', ')} with ${JSON.stringify(fault)}\n${pathText(path)}`;
    const { faults, receivers, cross } = auditPath(path);
    expect(exitCode === 0, about).toBe(fault === undefined);

    // A line also ends at a closed port, behind which no server logs.
    const refusing = path.calls.flatMap(({ port, pods }) =>
      port?.isOpen === false ? pods.map(({ object }) => object) : [],
    );
    // A proxy writes its line only when it has given up: nginx after 60 s, and the Ingress controller after three such
    // tries.
    const ofController = entrance === 'Ingress' ? `sleep 125; ${loggingIn('ingress-nginx')}` : '';
    const logging = shell
      .run(`sleep 62; ${loggingIn('default')}; ${ofController}`)
      .stdout.split('\n')
      .filter(Boolean);
    expect(receivers.filter((pod) => !refusing.includes(pod)).sort(), about).toEqual(logging.sort());

    // An Ingress controller without endpoints calls nothing.
    const endsInController = entrance === 'Ingress' && fault?.tier === 0 && fault.station === 'service';
    const planted = fault && [fault.tier + Number(entrance === 'Ingress'), fault.station];
    expect(cross && [depthOf(path, cross.call), cross.station], about).toEqual(
      endsInController ? [0, 'route'] : planted,
    );
    expect([...faults, ...flowProblems(cluster, flow)], about).toEqual([]);
  },
);
