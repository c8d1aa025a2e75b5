// Creates the objects of another cluster in this one, with ordinary requests. It says what it left out or changed, and
// why.
import { TimeTravel } from '../time-travel.ts';
import { ComputerCaller } from '../computer-caller.ts';
import type { ApiResponse, Status } from '../../index.ts';
import { fieldsAt, mapsIn, remove } from '../../api/as-manifest.ts';
import { createRequest, type ImportRemark, type PlannedObject, planImport } from '../../cluster/time/import-plan.ts';
import { oneLine } from '../../cluster/time/session-format.ts';
import type { Lab } from '../lab.ts';
import { optional, text } from './checks.ts';
import { defineMethod } from './method.ts';
import { newLabAction } from '../new-action.ts';
import { type ActionMark, withActionMark } from '../../api/shared/requests/action-mark.ts';

const REQUESTS_AT_ONCE = 100;
const ANSWER_LIMIT_MS = 90_000;
/** Time for controllers between two waves, for example to give a new namespace its service account. */
const SETTLE_MS = 200;
/** Their objects can follow only when all of them are established. */
const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io';
const NAMES_IN_A_LINE = 5;

export const importObjects = defineMethod({
  name: 'importObjects',
  /** Either the text of the file, or its path. `source` is its name in messages. */
  params: { text: optional(text), path: optional(text), source: optional(text) },
  async run(lab, file) {
    if (lab.isBooting) throw new Error('the cluster is still starting: import the objects afterwards');
    const objects =
      file.path === undefined ? (file.text ?? '') : await (await lab.userFiles()).readImportFile(file.path);
    const plan = planImport(objects, file.source ?? 'the file', lab.cluster.parts.store);
    const leftOut = [...plan.leftOut];
    const changed: ImportRemark[] = [];
    const action = newLabAction(lab.cluster, 'import');
    let imported = 0;
    await lab.feature(TimeTravel).alone(async () => {
      // Webhooks are left out, but a definition can name one for conversions, and a pod with enough rights can register
      // one.
      lab.feature(ComputerCaller).limitTo([]);
      for (const wave of plan.waves) {
        for (let from = 0; from < wave.length; from += REQUESTS_AT_ONCE) {
          for (const { planned, problem, notes } of await createAll(
            lab,
            action,
            wave.slice(from, from + REQUESTS_AT_ONCE),
          )) {
            if (problem !== undefined) leftOut.push({ object: planned.path, reason: problem });
            else changed.push(...notes.map((reason) => ({ object: planned.path, reason })));
            if (problem === undefined && !planned.isAdded) imported++;
          }
        }
        await lab.runFast(SETTLE_MS, () => false);
        if (wave.some(({ kind }) => kind.resource === DEFINITIONS))
          await lab.runFast(ANSWER_LIMIT_MS, () => lab.cluster.idle);
      }
    });
    const summary = `Imported ${imported} of ${imported + leftOut.length} objects.`;
    return {
      imported,
      leftOut,
      changed,
      lines: [summary, ...grouped('Left out', leftOut), ...grouped('Note', changed)],
    };
  },
});

interface Created {
  readonly planned: PlannedObject;
  readonly problem: string | undefined;
  readonly notes: readonly string[];
}

async function createAll(lab: Lab, action: ActionMark, batch: readonly PlannedObject[]): Promise<readonly Created[]> {
  for (const { manifest, owners } of batch) {
    const references = owners.flatMap(({ path, reference }) => {
      const uid = lab.cluster.objectAt(path)?.metadata.uid;
      return uid === undefined ? [] : [{ ...reference, uid }];
    });
    if (references.length > 0) manifest.metadata['ownerReferences'] = references;
  }
  const created: Created[] = [];
  for (const [at, response] of (await send(lab, action, batch)).entries()) {
    const planned = batch[at] as PlannedObject;
    const problem = problemOf(response);
    if (problem?.includes('.nodePort: Invalid value') !== true) {
      created.push({ planned, problem, notes: planned.notes });
      continue;
    }
    for (const port of mapsIn(fieldsAt(planned.manifest, 'spec')['ports'])) remove(port, 'nodePort');
    const [again] = await send(lab, action, [planned]);
    created.push({
      planned,
      problem: problemOf(again),
      notes: [...planned.notes, 'it got new node ports, because the original ones are not available here'],
    });
  }
  return created;
}

/** The cluster runs as fast as it can until all answers are there, also if it is paused. */
async function send(
  lab: Lab,
  action: ActionMark,
  batch: readonly PlannedObject[],
): Promise<readonly (ApiResponse | undefined)[]> {
  const { cluster } = lab;
  const responses: (ApiResponse | undefined)[] = batch.map(() => undefined);
  let waiting = batch.length;
  lab.pace.catchUp();
  for (const [at, planned] of batch.entries()) {
    cluster.apply({ type: 'api', request: withActionMark(createRequest(planned), action) }, (output) => {
      if (output.type === 'api') responses[at] = output.response;
      waiting--;
    });
  }
  await lab.runFast(ANSWER_LIMIT_MS, () => waiting === 0);
  if (lab.cluster !== cluster) throw new Error('another cluster was started during the import');
  return responses;
}

function problemOf(response: ApiResponse | undefined): string | undefined {
  if (response === undefined) return 'the API server has not answered yet';
  if (response.code === 409) return 'this cluster already has an object with that name';
  return response.code < 400
    ? undefined
    : `the API server rejected it: ${(response.body as Status | undefined)?.message ?? response.code}`;
}

/** One line for each reason. */
function grouped(title: string, remarks: readonly ImportRemark[]): readonly string[] {
  const byReason = new Map<string, string[]>();
  for (const { object, reason } of remarks) {
    if (byReason.get(reason)?.push(object) === undefined) byReason.set(reason, [object]);
  }
  return [...byReason].map(([reason, objects]) => {
    const more = objects.length > NAMES_IN_A_LINE ? ` and ${objects.length - NAMES_IN_A_LINE} more` : '';
    return `${title}: ${objects.slice(0, NAMES_IN_A_LINE).map(oneLine).join(', ')}${more}: ${reason.replace(/\p{Cc}/gu, ' ')}`;
  });
}
