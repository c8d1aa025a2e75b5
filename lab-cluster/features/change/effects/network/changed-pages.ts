// Finds the pages that visitors no longer get, although the change doesn't edit them. A lost site often still answers
// with 200 OK. Only a page that the files contain is compared, because any other may show the time, a pod's name or the
// server's version.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { utf8Text } from '../../../../base/text/utf8.ts';
import type { Application } from '../../../../manifests/application/application.ts';
import { settingsOf } from '../../../../manifests/application/container-settings.ts';
import { objectsBehind } from '../../../../manifests/application/links/objects-behind.ts';
import { dataOf } from '../../../../manifests/application/object-data.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { repositoryOf } from '../../../../manifests/application/successors.ts';
import { type Workload, workloadOf } from '../../../../manifests/application/workload.ts';
import { gradeOf, requestOf } from '../../../runner/answers.ts';
import { ask } from '../../../runner/ask.ts';
import type { Answer } from '../../../runner/requests.ts';
import { editedFields, isAltered } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import type { Asked, Rounds } from '../../watch/requests.ts';
import { idOf, namesakeIn } from '../../watch/snapshot.ts';

/**
 * A text that a container is given. `slot` is the file's path, the variable's name, or the place in the command line.
 */
interface Given {
  readonly slot: string;
  readonly content: string;
  readonly source: KubeObject;
}

/** So many requests almost surely reach a backend that gets a tenth of them. */
const MAX_TRIES = 50;

export function changedPages(observed: Observed, { before, after, restarted }: Rounds): readonly Finding[] {
  const findings = new Map<KubeObject, Finding>();
  for (const [probe, old] of before) {
    const now = restarted.get(probe);
    if (probe.type !== 'entrance' || now === undefined) continue;
    const source = sourceOfLostPage(old, now, observed);
    if (source === undefined || findings.has(source) || isStillServed(pageOf(old), now, observed)) continue;
    const isLater = pageOf(after.get(probe) ?? now) === pageOf(old);
    const lost = `${titleOf(probe.object)} no longer shows the page from ${titleOf(source)}${isLater ? ' once its pods restart' : ''}`;
    findings.set(source, {
      kind: isLater ? 'fails-at-restart' : 'fails-now',
      reason: 'page-changed',
      object: probe.object,
      text: `${lost}. A request to ${probe.entrance.label} gets another page, although the change doesn't edit this one.`,
      advice: safe(
        'Check that the page is still mounted where the server looks for it, and that the request reaches that server',
      ),
      at: editOnItsWay(probe.object, observed),
      fails: true,
      timeUs: requestOf(now).startUs,
    });
  }
  return [...findings.values()];
}

/**
 * The object that has the old page. Undefined if the page is the same, the files never had it, or the change edits it.
 */
function sourceOfLostPage(
  old: Asked,
  now: Asked,
  { before, after, previous, next, successors }: Observed,
): KubeObject | undefined {
  const oldPage = pageOf(old);
  const newPage = pageOf(now);
  // A bare number, such as a counter, is in any file by chance.
  if (gradeOf(old) !== 'good' || gradeOf(now) !== 'good' || oldPage === newPage || !/\p{L}/u.test(oldPage))
    return undefined;
  if (countIn(next.model, newPage) > countIn(previous.model, newPage)) return undefined;
  const way = objectsBehind(old.probe.object, before.model).map(idOf);
  for (const [server, successor] of successors) {
    const given = givenTo(server, before.model).find(({ content }) => content.includes(oldPage));
    // Another program brings its own pages.
    if (given === undefined || !way.includes(idOf(server.object)) || programOf(server) !== programOf(successor))
      continue;
    const isFilled = givenTo(successor, after.model).some(({ slot }) => slot === given.slot);
    const isRewritten = isFilled && countIn(next.model, oldPage) < countIn(previous.model, oldPage);
    return isRewritten ? undefined : given.source;
  }
  return undefined;
}

/** A canary may have answered this time. */
function isStillServed(page: string, { probe }: Asked, { cluster }: Observed): boolean {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const answer = ask(cluster, [probe]).get(probe);
    if (answer !== undefined && pageOf(answer) === page) return true;
  }
  return false;
}

function pageOf({ last }: Answer): string {
  return utf8Text(last.response?.body ?? '').trim();
}

/** How many values of the files contain the page. */
function countIn(model: Application, page: string): number {
  const { around } = model;
  const data = [...around.ofKind('ConfigMap'), ...around.ofKind('Secret')].flatMap((each) => [
    ...dataOf(each).values(),
  ]);
  const workloads = around.objects.flatMap((each) => workloadOf(each) ?? []);
  const inline = workloads.flatMap((workload) =>
    givenTo(workload, model).filter(({ source }) => source === workload.object),
  );
  return [...data, ...inline.map(({ content }) => content)].filter((value) => page !== '' && value.includes(page))
    .length;
}

function givenTo(workload: Workload, { around }: Application): readonly Given[] {
  return workload.containers.flatMap((placed) => {
    const { files, variables, words } = settingsOf(workload, placed, around);
    return [...files, ...variables, ...words.entries()].map(([slot, { text, source }]) => ({
      slot: `${placed.container.name} ${slot}`,
      content: text,
      source: source?.object ?? workload.object,
    }));
  });
}

function programOf({ containers }: Workload): string | undefined {
  const main = containers.find(({ role }) => role !== 'init');
  return main && repositoryOf(main);
}

function editOnItsWay(entrance: KubeObject, { changes, after }: Observed): Finding['at'] {
  const way = objectsBehind(namesakeIn(after, entrance) ?? entrance, after.model);
  const altered = way.map((each) => changes.get(idOf(each))).find(isAltered);
  return altered && { object: altered.name, path: editedFields(altered)[0] ?? [] };
}
