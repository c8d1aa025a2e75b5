// The step `variable`: a container takes a variable from a ConfigMap or a Secret, with `env` or `envFrom`.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { latinOfBase64 } from '../../../../base/text/base64.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import type { StepOf } from '../requirement.ts';
import type { MilestoneRun } from './milestone-run.ts';
import { Unmet } from './unmet.ts';
import {
  type ContainerVariable,
  type DataObjectReference,
  resolveVariables,
  variableEntriesOf,
} from '../../../../api/core/pod/variables/variables.ts';
import { dataOf } from '../../../../manifests/application/object-data.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

interface Origin {
  /** Undefined for a value in the manifest of the pod. */
  readonly object: KubeObject | undefined;
  readonly key: string;
}

export function variable(run: MilestoneRun, { tiers, name, from }: StepOf<'variable'>): void {
  for (const { object, placed } of run.membersOf(tiers)) {
    const [subject, moment] = [`Container ${placed.container.name} of ${titleOf(object)}`, run.boxOf(object)];
    const origin = originOf(run, placed.container, name);
    if (origin === undefined) throw new Unmet(`${subject} has no variable ${name}.`, { moment });
    if (origin.object?.kind !== from) {
      const actual = origin.object === undefined ? 'its own manifest' : titleOf(origin.object);
      throw new Unmet(`${subject} takes ${name} from ${actual}, and not from a ${from}.`, { moment });
    }
    const secret = from === 'Secret' ? latinOfBase64(String(valueAt(origin.object, ['data', origin.key]))) : '';
    const leak = secret
      ? run.objects.find((each) => plainSettings(each).some((text) => hasWord(text, secret)))
      : undefined;
    if (leak !== undefined)
      throw new Unmet(`${titleOf(leak)} has the value of ${name} in plain text. Only a Secret may have it.`, {
        moment: run.boxOf(leak) ?? moment,
      });
  }
}

function originOf(run: MilestoneRun, container: Container, name: string): Origin | undefined {
  const stored = ({ kind, name: own }: DataObjectReference): KubeObject | undefined =>
    run.store.objectAt(`${kind.toLowerCase()}s/${run.namespace}/${own}`);
  const { variables } = resolveVariables(variableEntriesOf(container), {
    dataOf({ object }) {
      const found = stored(object);
      return found === undefined ? new Map() : dataOf(found);
    },
  });
  const found = variables.get(name);
  if (found === undefined) return undefined;
  const { source, text } = originalOf(found);
  if (source === undefined) return { object: undefined, key: '' };
  return text === undefined ? undefined : { object: stored(source.object), key: source.key };
}

/** A value that is nothing but `$(OTHER)` comes from wherever OTHER does. */
function originalOf(copy: ContainerVariable): ContainerVariable {
  const { entry, inputs } = copy;
  const original = inputs.find(({ name }) => entry.type === 'text' && entry.text === `$(${name})`);
  return original === undefined ? copy : originalOf(original);
}

function plainSettings(object: KubeObject): readonly string[] {
  if (object.kind === 'ConfigMap') return Object.values(valueAt(object, ['data']) ?? {}).map(String);
  return (workloadOf(object)?.containers ?? []).flatMap(
    ({ container: { command = [], args = [], env = [], ...probes } }) => [
      ...command,
      ...args,
      ...env.flatMap(({ value }) => value ?? []),
      ...[probes.startupProbe, probes.readinessProbe, probes.livenessProbe].flatMap(
        (probe) => probe?.exec?.command ?? [],
      ),
    ],
  );
}

function hasWord(text: string, word: string): boolean {
  const spaced = (each: string): string => ` ${each.replaceAll(/[\s"'=]+/g, ' ').trim()} `;
  return spaced(text).includes(spaced(word));
}
