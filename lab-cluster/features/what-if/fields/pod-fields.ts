// The fields of a pod and its containers. A missing probe or hook gets the value that rehearsals propose as a repair.
import type { LifecycleHandler, Probe } from '../../../api/core/pod/spec/container.ts';
import { spellQuantity } from '../../../api/shared/quantities/quantity.ts';
import { connectingProbe, patientTries, sleepingHook } from '../../../manifests/application/shared-repairs.ts';
import type { PlacedContainer, Workload } from '../../../manifests/application/workload.ts';
import { safeSleepSeconds } from '../../rehearsal/variations.ts';
import { type Field, NONE, SECONDS } from './field.ts';
import { PROBE_HINT, probeText, readProbe } from './probe-text.ts';

type ContainerField = Omit<Field, 'object'>;
type ProbeKind = 'readinessProbe' | 'livenessProbe' | 'startupProbe';

/** The container that gets the requests. */
export interface Server {
  readonly container: string;
  readonly port: number | undefined;
  /** Its program is known to answer `GET /`. */
  readonly hasPage: boolean;
}

const USUAL_AMOUNTS = { cpu: '100m', memory: '128Mi' };

export function podFields({ object, path, spec, containers }: Workload, server: Server): readonly Field[] {
  const { terminationGracePeriodSeconds: graceS = 30 } = spec;
  const ofContainers = containers.flatMap((placed) => {
    const { name, ports } = placed.container;
    const isServer = name === server.container;
    const own = isServer ? server : { container: name, port: ports?.[0]?.containerPort, hasPage: false };
    const fields = [
      ...(placed.role === 'init' ? [] : lifeFields(placed, own)),
      ...amountFields(placed),
      imageField(placed),
    ];
    return fields.map((field): Field => ({ ...field, object, container: name, of: isServer ? undefined : name }));
  });
  const gracePath = [...path, 'spec', 'terminationGracePeriodSeconds'];
  return [
    ...ofContainers,
    { ...SECONDS, kind: 'grace period', object, path: gracePath, suggested: graceS < 30 ? '30 s' : undefined },
  ];
}

function lifeFields(placed: PlacedContainer, server: Server): readonly ContainerField[] {
  const kinds = ['readinessProbe', 'livenessProbe', 'startupProbe'] as const;
  return [...kinds.flatMap((kind) => probeField(placed, kind, server) ?? []), preStopField(placed)];
}

/** A new probe takes the check of another one. Without one and without a port, there is nothing to check. */
function probeField(
  { container, path }: PlacedContainer,
  kind: ProbeKind,
  { port, hasPage }: Server,
): ContainerField | undefined {
  const present = container[kind];
  const other = container.livenessProbe ?? container.readinessProbe ?? container.startupProbe;
  const base = present ?? (other === undefined ? firstProbe(port, hasPage) : checkOf(other));
  if (base === undefined) return undefined;
  const added = kind === 'startupProbe' ? { ...base, failureThreshold: patientTries(base.periodSeconds) } : base;
  return {
    kind,
    path: [...path, kind],
    // The port stays that of `base`, and the card has little room.
    suggested: present === undefined ? probeText(added).replace(/ on [^,]+/, '') : undefined,
    hint: PROBE_HINT,
    show: (value) => probeText(value as Probe),
    read: (text) => readProbe(text, present ?? checkOf(base), port ?? 80),
  };
}

function firstProbe(port: number | undefined, hasPage: boolean): Probe | undefined {
  if (port === undefined) return undefined;
  return hasPage ? { httpGet: { path: '/', port } } : checkOf(connectingProbe(port));
}

function checkOf(probe: Probe): Probe {
  return Object.fromEntries(Object.entries(probe).filter(([, value]) => typeof value === 'object'));
}

function imageField({ path }: PlacedContainer): ContainerField {
  return {
    kind: 'image',
    path: [...path, 'image'],
    hint: 'Type the name of an image with its tag.',
    show: String,
    read: String,
  };
}

function preStopField({ container, path }: PlacedContainer): ContainerField {
  return {
    kind: 'preStop',
    path: [...path, 'lifecycle', 'preStop'],
    suggested: container.lifecycle?.preStop === undefined ? SECONDS.show(safeSleepSeconds('rules')) : NONE,
    hint: 'Type none, or the seconds that the hook sleeps, such as 5 s.',
    show(value) {
      const { sleep, exec } = value as LifecycleHandler;
      if (sleep !== undefined) return SECONDS.show(sleep.seconds);
      return exec === undefined ? 'request' : 'command';
    },
    read(text) {
      const seconds = SECONDS.read(text.replace(/^sleep /, ''));
      return seconds === undefined ? undefined : sleepingHook(seconds);
    },
  };
}

function amountFields({ path }: PlacedContainer): readonly ContainerField[] {
  return (['memory', 'cpu'] as const).flatMap((resource) => {
    return (['limits', 'requests'] as const).map(
      (list): ContainerField => ({
        kind: `${list}.${resource}`,
        path: [...path, 'resources', list, resource],
        hint: `Type none, or an amount such as ${USUAL_AMOUNTS[resource]}.`,
        show: String,
        read: (text) => spellQuantity(text) ?? text,
      }),
    );
  });
}
