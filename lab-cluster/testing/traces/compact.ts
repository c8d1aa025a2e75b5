// Reduces a recording to what a replay compares, so that it is small enough for testing/testdata/sessions/.
import type { Recording, RecordedChange } from './recording.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Status extends Fields {
  readonly conditions?: readonly { readonly type: string; readonly status: string; readonly reason?: string }[];
  readonly containerStatuses?: readonly { readonly name: string; readonly restartCount: number }[];
}

/** One line for each step, write and change, so that a diff shows what differs. */
export function compactText({ namespace, startedAt, nodes, server, steps, writes, watch }: Recording): string {
  const lines = (name: string, list: readonly unknown[]): string =>
    ` "${name}": [\n${list.map((entry) => `  ${JSON.stringify(entry)}`).join(',\n')}\n ]`;
  const provenance = `Recorded from kube-apiserver, kube-controller-manager, kube-scheduler and kubelets ${server} over a stand-in container runtime.`;
  const head = { provenance, server, namespace, startedAt, nodes };
  return `{\n${[
    ...Object.entries(head).flatMap(([key, value]) =>
      value === undefined ? [] : [` "${key}": ${JSON.stringify(value)}`],
    ),
    lines(
      'steps',
      steps.map(({ atMs, cmd, stdin, note, waitSeconds, ms }) => ({
        atMs,
        cmd,
        stdin,
        note: note ?? undefined,
        waitSeconds,
        ms,
      })),
    ),
    lines(
      'writes',
      writes.map(({ t, actor, userAgent, verb, res, name, code, result }) => {
        const event = result?.event === undefined ? undefined : { event: result.event, message: result.message };
        return { t, actor, userAgent: userAgent.split('/')[0], verb, res, name, code, result: event };
      }),
    ),
    lines('watch', compactChanges(watch)),
  ].join(',\n')}\n}\n`;
}

/** Keeps the changes after which an object counts as another one for the replay, and the last one of each object. */
function compactChanges(watch: readonly RecordedChange[]): readonly unknown[] {
  const last = new Map(watch.map((change) => [`${change.kind}/${change.name}`, change]));
  const phases = new Map<string, string>();
  const pulled = new Set<unknown>();
  return watch.flatMap((change) => {
    const { t, type, kind, name, fields } = change;
    if (kind === 'Event') {
      const { event, message } = fields as { readonly event?: string; readonly message?: string };
      if (event !== 'Pulled' || pulled.has(message)) return [];
      pulled.add(message);
      return [{ t, type, kind, name, fields: { event, message } }];
    }
    const key = `${kind}/${name}`;
    const phase = `${type === 'DELETED'} ${(fields.status as Fields | undefined)?.['phase']} ${'deletionTimestamp' in fields}`;
    const isNeeded = last.get(key) === change || phases.get(key) !== phase;
    phases.set(key, phase);
    return isNeeded ? [{ t, type, kind, name, fields: compactFields(fields) }] : [];
  });
}

function compactFields(fields: Fields): Fields {
  const { owner, deletionTimestamp, status, subsets, endpoints } = fields;
  const claim = fields['spec.claimRef'] as { readonly name?: string } | undefined;
  return {
    owner,
    deletionTimestamp,
    ...(claim && { 'spec.claimRef': { name: claim.name } }),
    ...(status !== undefined && { status: compactStatus(status as Status) }),
    ...(Array.isArray(subsets) && {
      subsets: (subsets as readonly Fields[]).map(({ addresses, notReadyAddresses }) => ({
        addresses: counted(addresses),
        notReadyAddresses: counted(notReadyAddresses),
      })),
    }),
    ...(Array.isArray(endpoints) && { endpoints: counted(endpoints) }),
  };
}

/** Only the number of addresses is compared. */
function counted(list: unknown): readonly number[] | undefined {
  return Array.isArray(list) ? list.map(() => 0) : undefined;
}

function compactStatus({ conditions, containerStatuses, ...status }: Status): Fields {
  const kept = Object.entries(status).filter(
    ([key, value]) => typeof value === 'number' || key === 'phase' || key === 'used',
  );
  return {
    ...Object.fromEntries(kept),
    ...(conditions && {
      conditions: conditions.map(({ type, status: value, reason }) => ({ type, status: value, reason })),
    }),
    ...(containerStatuses && {
      containerStatuses: containerStatuses.map(({ name, restartCount }) => ({ name, restartCount })),
    }),
  };
}
