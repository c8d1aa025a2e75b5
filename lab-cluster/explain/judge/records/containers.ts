// Turns the records of a pod's containers into assumptions: what ran in place of an image's program, and which of its
// settings and needs nothing has checked.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { type Demand, imageAssumption } from '../../../manifests/application/assumptions/wording/programs.ts';
import type { Assumption } from '../../../manifests/application/model-types.ts';
import type { PlaceholderPorts, StartGap } from '../../../components/node/runtime/gap-types.ts';
import { shownPorts, withoutSecretValues } from '../hidden-secrets.ts';
import { containerNamed } from '../owned-pods.ts';
import type { ContainerEvidence, WhySource } from '../question.ts';
import { runAssumptions } from '../wording/assumptions.ts';

export type Assumed = Pick<Assumption, 'name' | 'facts' | 'text' | 'summary' | 'next'>;

/** Many programs need more time to start. */
const SHORT_START_S = 60;

/** The options that no program has parsed, the tags that no image file describes, and the guessed health ports. */
export function uncheckedSettings(pod: Pod, source: WhySource): readonly Assumed[] {
  return (source.evidence?.(pod) ?? []).flatMap(({ name, gaps }) => {
    const image = containerNamed(pod, name)?.image;
    const options = [...new Set(gaps.flatMap((gap) => (gap.type === 'options' ? gap.names : [])))];
    const assumed: Assumed[] = [];
    if (options.length > 0)
      assumed.push({ name: 'ignored-setting', ...runAssumptions.unreadSettings({ image, options }) });
    if (gaps.some(({ type }) => type === 'undescribed-tag'))
      assumed.push({ name: 'undescribed-tag', ...runAssumptions.otherTag({ image }) });
    const guessed = gaps.find((gap) => gap.type === 'guessed-ports');
    if (guessed !== undefined)
      assumed.push({ name: 'ignored-setting', ...runAssumptions.guessedPorts({ image, ports: guessed.ports }) });
    return assumed;
  });
}

/** A success proves little if we no longer know how much of it was real. An unknown image says so already. */
export function lostRecords(pod: Pod, source: WhySource): readonly Assumed[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const succeeded = [...initContainerStatuses, ...containerStatuses].filter(
    ({ state }) => state?.terminated?.exitCode === 0,
  );
  return (source.evidence?.(pod) ?? [])
    .filter(({ records, gaps }) => records === 'lost' && !gaps.some(({ type }) => type === 'image'))
    .filter(({ name }) => succeeded.some((status) => status.name === name))
    .map(({ name }) => ({ name: 'limit', ...runAssumptions.lostRecords({ container: name }) }));
}

/** The newest run of a container. */
export interface ContainerRun {
  readonly pod: Pod;
  readonly container: Container;
  readonly evidence: ContainerEvidence;
}

/** What has run in place of the image's program. Undefined if that program is simulated. */
export function imageAssumptionOf({ pod, container, evidence }: ContainerRun, source: WhySource): Assumed | undefined {
  const gap = evidence.gaps.find((each) => each.type === 'image');
  if (gap === undefined) return undefined;
  const behaviour = behaviourOf(evidence, container, (listens) => shownPorts(listens, pod, source));
  return imageAssumption(gap, container, behaviour.length === 0 ? [] : [...behaviour, ...limitsOf(container, pod)]);
}

/** The files, variables and directives that no program has read, the untested needs, and the made-up files. */
export function* settingAssumptionsOf(run: ContainerRun, source: WhySource): Iterable<Assumed> {
  const { container, evidence } = run;
  const { image } = container;
  for (const gap of evidence.gaps) {
    if (gap.type === 'unknown-volume')
      yield { name: 'unknown-files', ...runAssumptions.imageVolume({ image: gap.image, volume: gap.volume }) };
    if (gap.type === 'made-up-variable') yield madeUpVariable(gap.name, container);
  }
  const unread = unreadSettingsOf(run, source);
  if (Object.values(unread).some(({ length }) => length > 0))
    yield { name: 'ignored-setting', ...runAssumptions.unreadSettings({ image, ...unread }) };
  const demands = evidence.gaps.flatMap((gap) => untestedDemands(gap, container));
  if (demands.length > 0) yield { name: 'ignored-setting', ...runAssumptions.untestedDemands({ image, demands }) };
  const data = evidence.gaps.find((gap) => gap.type === 'unstored-data');
  if (data !== undefined)
    yield { name: 'unsimulated-data', ...runAssumptions.unsimulatedData({ image: data.product, folder: data.folder }) };
}

function madeUpVariable(variable: string, { env = [] }: Container): Assumed {
  const { key = '', path: file = '' } = env.findLast(({ name }) => name === variable)?.valueFrom?.fileKeyRef ?? {};
  return { name: 'unknown-files', ...runAssumptions.madeUpVariable({ key, file, variable }) };
}

function unreadSettingsOf(
  run: ContainerRun,
  source: WhySource,
): Readonly<Record<'files' | 'directives' | 'variables', readonly string[]>> {
  const { gaps } = run.evidence;
  const files = gaps.flatMap((gap) => (gap.type === 'unread-files' ? gap.paths : []));
  const directives: string[] = [];
  for (const { names, file } of gaps.filter((gap) => gap.type === 'directives')) {
    // A wrong line of any other file may begin with a secret, and a placeholder may have left that file incomplete.
    if (file === undefined || (names !== undefined && isFromConfigMap(file, run))) directives.push(...(names ?? []));
    else files.push(shownPath(file, run, source));
  }
  const variables = gaps.flatMap((gap) => (gap.type === 'unread-variables' ? gap.names : []));
  const shown = directives.map((name) => withoutSecretValues(name, run.pod, source));
  return { files: [...new Set(files)], directives: [...new Set(shown)], variables };
}

function isFromConfigMap(file: string, { pod, container: { volumeMounts = [] } }: ContainerRun): boolean {
  const [mount] = volumeMounts
    .filter(({ mountPath }) => `${file}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`))
    .toSorted((one, other) => other.mountPath.length - one.mountPath.length);
  const volume = pod.spec.volumes?.find(({ name }) => name === mount?.name);
  return (volume?.projected?.sources ?? [volume]).every((each) => each?.configMap !== undefined);
}

/** A path that the manifest doesn't spell out may come from a Secret. */
function shownPath(
  file: string,
  { pod, container: { command = [], args = [] } }: ContainerRun,
  source: WhySource,
): string {
  return [...command, ...args].some((word) => word.includes(file)) ? file : withoutSecretValues(file, pod, source);
}

function untestedDemands(gap: StartGap, { resources }: Container): readonly Demand[] {
  if (gap.type === 'untested') return [gap.demand];
  const memory = resources?.limits?.['memory'];
  if (gap.type !== 'memory' || memory === undefined) return [];
  return milliValue(memory) / 1000 < gap.neededBytes ? [{ type: 'fits-memory', memory }] : [];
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
