// Finds the labels, names and devices of nodes, and the schedulers, that pods ask for.
import { STAND_IN_HOST } from '../../../api/shared/object/stand-in.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { FieldEdit } from '../../application/model-types.ts';
import type { Workload } from '../../application/workload.ts';
import type { Need } from './need-types.ts';
import { replacedField, type Survey, textsAt } from './survey.ts';

/** The simulated nodes have other values for these, so the pods ask for a label with another key. */
const TAKEN =
  /^(?:(?:beta\.|node\.|topology\.|failure-domain\.beta\.)?kubernetes\.io\/)(?:hostname|arch|os|zone|region|instance-type)$|^node-role\.kubernetes\.io\/(?:master|control-plane)$/;
const USUAL_VALUES = /^(?:linux|amd64|node-[1-3]|lab-1[abc]?)$/;
const PLATFORMS = /^(?:windows|darwin|arm|arm64|ppc64le|s390x|riscv64|loong64|386)$/;
const REQUIRED = ['affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms'];

export function nodeNeeds(survey: Survey): readonly Need[] {
  return survey.workloads
    .flatMap((workload) => [...labelNeeds(workload), ...deviceNeeds(workload), ...placementNeeds(workload)])
    .filter(({ neededBy }) => !neededBy.some((use) => survey.isMistaken(use)));
}

function labelNeeds({ object, path: at, spec }: Workload): readonly Need[] {
  const need = (
    key: string,
    values: readonly string[],
    path: Path,
    rename: (other: string) => FieldEdit,
  ): readonly Need[] => {
    const isTaken = TAKEN.test(key);
    if (isTaken && values.some((each) => USUAL_VALUES.test(each))) return [];
    const [value = ''] = values;
    // No node has such a value, so a stand-in would hide a mistake.
    if (isTaken && /\/(?:os|arch)$/.test(key) && values.length > 0 && !values.some((each) => PLATFORMS.test(each)))
      return [];
    const supplied = isTaken ? key.replace(/^[^/]*/, STAND_IN_HOST) : key;
    const neededBy = [{ object, path, edits: isTaken ? [rename(supplied)] : undefined }];
    return [
      {
        kind: 'node label',
        name: value === '' ? key : `${key}=${value}`,
        neededBy,
        standIn: { label: [supplied, value] },
      },
    ];
  };
  const selected = Object.entries(spec.nodeSelector ?? {}).flatMap(([key, value]) => {
    const path = [...at, 'spec', 'nodeSelector', key];
    return need(key, [value], path, (other) => ({ op: 'rename', path, key: other }));
  });
  // One term is enough.
  const [term] = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const required = (term?.matchExpressions ?? []).flatMap(({ key, operator, values = [] }, index) => {
    const path = [...at, 'spec', ...REQUIRED, 0, 'matchExpressions', index, 'key'];
    return operator === 'In' || operator === 'Exists'
      ? need(key, values, path, (value) => ({ op: 'set', path, value }))
      : [];
  });
  return [...selected, ...required];
}

function deviceNeeds({ object, containers }: Workload): readonly Need[] {
  return containers.flatMap(({ container, path }) =>
    textsAt(container, 'resources.limits.#')
      .filter((name) => name.includes('/'))
      .map((name) => ({
        kind: 'device',
        name,
        neededBy: [{ object, path: [...path, 'resources', 'limits', name] }],
        standIn: {},
      })),
  );
}

function placementNeeds({
  object,
  path,
  spec: { nodeName, schedulerName = 'default-scheduler' },
}: Workload): readonly Need[] {
  return [
    ...(nodeName && !USUAL_VALUES.test(nodeName)
      ? [replacedField('node', object, [...path, 'spec', 'nodeName'], 'node-1')]
      : []),
    ...(schedulerName === 'default-scheduler'
      ? []
      : [replacedField('scheduler', object, [...path, 'spec', 'schedulerName'], undefined)]),
  ];
}
