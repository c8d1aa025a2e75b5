// Finds the containers that keep their image and lose a privilege or most of their memory. The run cannot tell whether
// they need it.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { milliValue } from '../../../../api/shared/quantities/quantity.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import { objectNameOf } from '../../../../manifests/application/object-names.ts';
import { isForOpenShift } from '../../../../manifests/application/openshift.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import type { Workload } from '../../../../manifests/application/workload.ts';
import type { Reason } from '../../change-types.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { titlesOf } from '../../watch/words.ts';

interface Restriction {
  /** In the container. */
  readonly field: Path;
  /** To follow "The pods of Deployment web". */
  readonly text: string;
  readonly reason: Reason;
}

export function restrictedPrograms(observed: Observed): readonly Finding[] {
  const { around } = observed.after.model;
  const found = [...observed.successors].flatMap(([old, next]) =>
    next.containers.flatMap(({ container, path }) => {
      const first = old.containers.find((each) => each.container.name === container.name)?.container;
      if (first === undefined || first.image !== container.image) return [];
      // OpenShift chooses the user, and drops capabilities in any case.
      if (imageOf(container, around).definition !== undefined || isForOpenShift(around)) return [];
      const rules = [otherUser, readOnlyRoot, fewerCapabilities, lessMemory];
      const restrictions = rules.flatMap((rule) => rule(effective(first, old), effective(container, next)) ?? []);
      return restrictions.map((each) => ({ ...each, object: next.object, field: [...path, ...each.field] }));
    }),
  );
  return [...grouped(found, ({ text }) => [text]).values()].flatMap(([first, ...rest]): readonly Finding[] => {
    if (first === undefined) return [];
    const { object, field, reason } = first;
    const others = rest.flatMap((each) => (each.object === object ? [] : objectNameOf(each.object)));
    const text = `The pods of ${titlesOf([object, ...others])} ${first.text}.`;
    return [
      { kind: 'may-fail', reason, object, fields: [field], others, subjects: [objectNameOf(object), ...others], text },
    ];
  });
}

function effective(container: Container, { spec }: Workload): Container {
  return { ...container, securityContext: { ...spec.securityContext, ...container.securityContext } };
}

function otherUser({ securityContext: old }: Container, { securityContext: next }: Container): Restriction | undefined {
  const [wasChecked, isChecked] = [old, next].map(
    (each) => each?.runAsNonRoot === true && each.runAsUser === undefined,
  );
  if (isChecked && !wasChecked)
    return lost(
      'runAsNonRoot',
      'now have runAsNonRoot without runAsUser. They start only if their image has a numeric user other than 0',
    );
  if (!next?.runAsUser || old?.runAsUser || wasChecked) return undefined;
  return lost('runAsUser', 'now run as a fixed user. They fail if their image needs root, or its own user');
}

function readOnlyRoot(old: Container, next: Container): Restriction | undefined {
  if (old.securityContext?.readOnlyRootFilesystem || !next.securityContext?.readOnlyRootFilesystem) return undefined;
  return lost(
    'readOnlyRootFilesystem',
    'get a read-only root file system. They fail if they write outside their volumes',
  );
}

function fewerCapabilities(
  { securityContext: old }: Container,
  { securityContext: next }: Container,
): Restriction | undefined {
  if (next?.privileged) return undefined;
  if (old?.privileged)
    return lost('privileged', "are no longer privileged. They fail if they need the node's devices or kernel settings");
  const gone = old?.capabilities?.add?.filter((name) => !next?.capabilities?.add?.includes(name)) ?? [];
  if (gone.length > 0)
    return lost('capabilities', `no longer add ${listed(gone)}. They fail if their program needs that`);
  const [dropped, drops] = [old, next].map((each) =>
    each?.capabilities?.drop?.some((name) => name.toUpperCase() === 'ALL'),
  );
  if (dropped || !drops || next?.runAsUser || next?.runAsNonRoot || next?.capabilities?.add?.length) return undefined;
  return lost(
    'capabilities',
    'drop all capabilities. They fail if their image starts as root to change its user or the owner of files',
  );
}

/** Authors often halve a generous limit, so only a deeper cut counts. */
function lessMemory(old: Container, next: Container): Restriction | undefined {
  const [oldLimit, to] = [old, next].map(({ resources }) => resources?.limits?.['memory']);
  const from = oldLimit ?? old.resources?.requests?.['memory'];
  // A limit of 0 is no limit.
  if (from === undefined || to === undefined || milliValue(to) === 0 || milliValue(to) * 2 >= milliValue(from))
    return undefined;
  const before = oldLimit === undefined ? `, although they requested ${from} before` : ` instead of ${from}`;
  const text = `now have a memory limit of ${to}${before}. They are killed if their program needs more`;
  return { field: ['resources', 'limits', 'memory'], text, reason: 'memory-limit-too-small' };
}

function lost(field: string, text: string): Restriction {
  return { field: ['securityContext', field], text, reason: 'privilege-lost' };
}
