// Turns the records of a pod's containers into assumptions: a placeholder with its ports, an unparsed option, or an
// undescribed tag.
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { type Demand, programAssumptions } from '../../manifests/application/assumptions/wording/programs.ts';
import type { Assumption } from '../../manifests/application/model-types.ts';
import type { PlaceholderPorts } from '../../components/node/runtime/gap-types.ts';
import { shownPorts } from './hidden-secrets.ts';
import { containerNamed } from './owned-pods.ts';
import type { ContainerEvidence, WhySource } from './question.ts';
import { runAssumptions } from './wording/assumptions.ts';

export type Assumed = Pick<Assumption, 'name' | 'facts' | 'text' | 'summary' | 'next'>;

/** Many programs need more time to start. */
const SHORT_START_S = 60;

/** The options that no program has parsed, and the tags that no image file describes. */
export function uncheckedSettings(pod: Pod, source: WhySource): readonly Assumed[] {
  return (source.evidence?.(pod) ?? []).flatMap(({ name, gaps }) => {
    const image = containerNamed(pod, name)?.image;
    const options = [...new Set(gaps.flatMap((gap) => (gap.type === 'options' ? gap.names : [])))];
    const assumed: Assumed[] = [];
    if (options.length > 0)
      assumed.push({ name: 'ignored-setting', ...programAssumptions.unreadSettings({ image, options }) });
    if (gaps.some(({ type }) => type === 'undescribed-tag'))
      assumed.push({ name: 'undescribed-tag', ...runAssumptions.otherTag({ image }) });
    return assumed;
  });
}

/** What has run in place of an unknown image. Undefined if that container hasn't run yet. */
export function placeholderAssumption(
  name: Assumed['name'],
  pod: Pod,
  container: Container,
  source: WhySource,
): Assumed | undefined {
  const evidence = source.evidence?.(pod).find((each) => each.name === container.name);
  if (evidence === undefined) return undefined;
  const behaviour = behaviourOf(evidence, container, (listens) => shownPorts(listens, pod, source));
  const demands = behaviour.length === 0 ? [] : [...behaviour, ...limitsOf(container, pod)];
  return { name, ...programAssumptions.unknownImage({ image: container.image, demands }) };
}

/** Empty if a known condition has stopped the container at its start. */
function behaviourOf(
  { isProcess, gaps }: ContainerEvidence,
  container: Container,
  shown: (listens: PlaceholderPorts) => readonly number[],
): readonly Demand[] {
  const [command] = [...(container.command ?? []), ...(container.args ?? [])];
  if (isProcess) return [command === undefined ? { type: 'starts' } : { type: 'has-command', command }];
  const placeholder = gaps.find((gap) => gap.type === 'placeholder');
  if (placeholder === undefined) return [];
  const starts: Demand = { type: command === undefined ? 'starts' : 'takes-arguments' };
  if (placeholder.listens === undefined) return [starts, { type: 'succeeds' }];
  return [
    starts,
    portDemand({ ...placeholder.listens, ports: shown(placeholder.listens) }),
    ...probeDemands(container),
  ];
}

function portDemand({ ports, source, followsServices }: PlaceholderPorts): Demand {
  if (ports.length === 0) return { type: 'runs' };
  return source === 'guess'
    ? { type: 'may-listen', ports, followsServices: followsServices === true }
    : { type: 'listens', ports };
}

function probeDemands({ startupProbe, readinessProbe, livenessProbe }: Container): readonly Demand[] {
  const probes = [startupProbe, readinessProbe, livenessProbe].filter((probe) => probe !== undefined);
  if (probes.length === 0) return [];
  const passes: Demand = {
    type: 'passes-probes',
    paths: [...new Set(probes.flatMap(({ httpGet }) => httpGet?.path ?? []))],
  };
  return probes.some(({ httpGet }) => httpGet?.scheme === 'HTTPS') ? [{ type: 'https' }, passes] : [passes];
}

/** The limits of the manifest that often stop a real program, and never a placeholder. */
function limitsOf(
  { securityContext, startupProbe, livenessProbe, resources }: Container,
  { spec }: Pod,
): readonly Demand[] {
  const demands: Demand[] = [];
  const killing = startupProbe ?? livenessProbe;
  if (killing !== undefined) {
    const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = killing;
    const seconds = initialDelaySeconds + periodSeconds * failureThreshold;
    if (seconds <= SHORT_START_S)
      demands.push({ type: 'starts-in-time', probe: startupProbe ? 'startup' : 'liveness', seconds });
  }
  const memory = resources?.limits?.['memory'];
  if (memory !== undefined) demands.push({ type: 'fits-memory', memory });
  if (securityContext?.readOnlyRootFilesystem === true) demands.push({ type: 'spares-root' });
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...securityContext };
  if (runAsNonRoot === true && runAsUser === undefined) demands.push({ type: 'non-root' });
  return demands;
}
