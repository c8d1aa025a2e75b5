// Decides whether a failure for which the model knows no mistake may come from the simulation.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { STANDS_IN_FOR } from '../../api/shared/object/stand-in.ts';
import type { Application } from '../../manifests/application/application.ts';
import { baseName, startLineOf } from '../../manifests/application/hazards/reading/command-lines.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { type PlacedContainer, workloadOf } from '../../manifests/application/workload.ts';
import { type Cause, chainOf, disagreementIn } from './cause.ts';
import { needsSpecialNode } from './kubernetes-messages.ts';

/** These use the internet, or read objects that only the real cluster has. */
const OUTSIDE_TOOLS: ReadonlySet<string> = new Set(['kubectl', 'helm', 'git', 'pip', 'pip3', 'npm']);
/** These run a program that one of their arguments names. */
const LAUNCHERS: ReadonlySet<string> = new Set(['timeout', 'env', 'xargs', 'time', 'sudo', 'python', 'python3']);
const UNSERVED: ReadonlySet<Cause['name']> = new Set([
  'access-mode-unsupported',
  'no-provisioner',
  'no-controller',
  'no-device',
]);
const URL_HOST = /(?<=:\/\/)(?:[\w-]+\.)+[a-z][\w-]+/g;

export function isUncertain(object: KubeObject, cause: Cause, hasGap: boolean, live: Application): boolean {
  if (disagreementIn(cause) !== undefined) return true;
  if (cause.mistake !== undefined) return false;
  // The simulated interpreters lack most libraries, so they can reject a correct file.
  if (chainOf(cause).some(({ name }) => name === 'file-rejected')) return true;
  if (live.around.named(cause.object).some(runsStandIn)) return true;
  if (cause.origin !== 'program') return cause.origin !== 'manifest';
  const containers = objectsBehind(object, live).flatMap((each) => workloadOf(each)?.containers ?? []);
  return (
    hasGap ||
    containers.some(
      (placed) => imageOf(placed.container, live.around).definition === undefined || reachesOut(placed, live),
    )
  );
}

/** Whether this workload or pod serves a Service that the files lack. */
export function runsStandIn(object: KubeObject): boolean {
  return workloadOf(object)?.labels[STANDS_IN_FOR] !== undefined;
}

function reachesOut(placed: PlacedContainer, live: Application): boolean {
  const line = startLineOf(placed);
  if (line === undefined) return false;
  // A script that is too long to read may do anything.
  if (line.statements === undefined) return true;
  return line.statements.some(({ words, values, inputs, outputs }) => {
    const program = baseName(words[0] ?? '');
    // A variable can name any program.
    if (program.startsWith('$')) return true;
    if ((program === 'echo' || program === 'printf') && outputs.length === 0) return false;
    const programs = LAUNCHERS.has(program) ? words : [program];
    const hosts = [...words, ...values, ...inputs].flatMap((text) => text.match(URL_HOST) ?? []);
    return programs.some((each) => OUTSIDE_TOOLS.has(each)) || hosts.some((host) => isOutside(host, live));
  });
}

function isOutside(host: string, { around }: Application): boolean {
  const name = host.slice(host.lastIndexOf('.') + 1);
  return !['svc', 'cluster', 'local'].includes(name) && around.named({ kind: 'Namespace', name }).length === 0;
}

/** A real cluster may have shared storage, special nodes and other controllers. */
export function isUnserved({ name, origin, mistake, evidence }: Cause): boolean {
  if (name === 'no-node' || name === 'unschedulable') return evidence.some(needsSpecialNode);
  return origin === 'cluster' && (mistake !== undefined || UNSERVED.has(name));
}
