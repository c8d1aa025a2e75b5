// Finds the pages that visitors no longer get, although the change doesn't edit them. A lost site often still answers
// with 200 OK. The text is compared only if the files contain it, because any other page may show the time, a pod's name
// or the server's version. The page of a known image is lost if another application answers in its place.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { standInTexts } from '../../../../api/shared/object/stand-in.ts';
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
import { pageServerOf } from './page-server.ts';
import { isWorse } from './worse-answers.ts';

/**
 * A text that a container is given. `slot` is the file's path, the variable's name, or the place in the command line.
 */
interface Given {
  readonly slot: string;
  readonly content: string;
  readonly source: KubeObject;
}

interface LostPage {
  /** The object that has the page, or whose image has it. */
  readonly source: KubeObject;
  readonly isIn: (answer: Answer) => boolean;
  /** The unknown program that answers now, if its settings lead to `source`. It may pass the page on. */
  readonly possibleProxy?: KubeObject | undefined;
}

/** So many requests almost surely reach a backend that gets a tenth of them. */
const MAX_TRIES = 50;

export function changedPages(observed: Observed, { before, after, restarted }: Rounds): readonly Finding[] {
  const findings = new Map<KubeObject, Finding>();
  for (const [probe, old] of before) {
    const now = restarted.get(probe);
    if (probe.type !== 'entrance' || now === undefined) continue;
    if (!hasOtherPage(old, now, observed)) continue;
    const page = lostPageOfFiles(old, observed) ?? lostPageOfImage(old, now, observed);
    if (page === undefined || findings.has(page.source) || isStillServed(page, now, observed)) continue;
    const { source, possibleProxy } = page;
    const question = possibleProxy
      ? proxyQuestion(now, source, possibleProxy, observed)
      : standInQuestion(now, source, observed);
    if (question !== undefined) {
      findings.set(source, question);
      continue;
    }
    const isLater = page.isIn(after.get(probe) ?? now);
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

function proxyQuestion(now: Asked, source: KubeObject, proxy: KubeObject, observed: Observed): Finding {
  const { object } = now.probe;
  return {
    kind: 'may-fail',
    reason: 'page-changed',
    object,
    text: `${titleOf(object)} now leads to ${titleOf(proxy)}. kubelab can't run its image, so it can't tell whether visitors still get the page from ${titleOf(source)}.`,
    advice: safe(`Check that ${titleOf(proxy)} passes the requests on`),
    at: editOnItsWay(object, observed),
    fails: false,
    timeUs: requestOf(now).startUs,
  };
}

/** Undefined unless a stand-in has answered. The user's own Service may well lead to the same page. */
function standInQuestion(now: Asked, source: KubeObject, observed: Observed): Finding | undefined {
  const { object } = now.probe;
  const server = pageServerOf(now, observed.cluster, observed.after.model);
  if (server === undefined || standInTexts(server.object).length === 0) return undefined;
  return {
    kind: 'may-fail',
    reason: 'page-changed',
    object,
    text: `${titleOf(object)} now leads to a Service that the files don't create, so kubelab can't tell whether visitors still get the page from ${titleOf(source)}.`,
    advice: safe('Check that your cluster shows the right page there'),
    at: editOnItsWay(object, observed),
    fails: false,
    timeUs: requestOf(now).startUs,
  };
}

/** Whether both answers are good, and the new one has a page that the change doesn't bring. */
function hasOtherPage(old: Asked, now: Asked, { previous, next }: Observed): boolean {
  const newPage = pageOf(now);
  if (gradeOf(old) !== 'good' || gradeOf(now) !== 'good' || pageOf(old) === newPage) return false;
  return countIn(next.model, newPage) <= countIn(previous.model, newPage);
}

/** Undefined if the files never had the old page, or the change edits it. */
function lostPageOfFiles(old: Asked, { before, after, previous, next, successors }: Observed): LostPage | undefined {
  const oldPage = pageOf(old);
  if (!hasWords(oldPage)) return undefined;
  const way = objectsBehind(old.probe.object, before.model).map(idOf);
  for (const [server, successor] of successors) {
    const given = givenTo(server, before.model).find(({ content }) => content.includes(oldPage));
    // Another program brings its own pages.
    if (given === undefined || !way.includes(idOf(server.object)) || programOf(server) !== programOf(successor))
      continue;
    const isFilled = givenTo(successor, after.model).some(({ slot }) => slot === given.slot);
    const isRewritten = isFilled && countIn(next.model, oldPage) < countIn(previous.model, oldPage);
    return isRewritten ? undefined : { source: given.source, isIn: (answer) => pageOf(answer) === oldPage };
  }
  return undefined;
}

/** Undefined unless a known image served the old page, the change keeps that image, and another application answers. */
function lostPageOfImage(old: Asked, now: Asked, observed: Observed): LostPage | undefined {
  const { cluster, before, after, next, successors } = observed;
  const server = pageServerOf(old, cluster, before.model);
  const other = pageServerOf(now, cluster, after.model);
  // A removed route has its own finding.
  if (server?.isKnown !== true || other === undefined || isWorse(old.probe, old, now, observed)) return undefined;
  const successor = [...successors].find(([{ object }]) => idOf(object) === idOf(server.object))?.[1];
  if (successor?.containers.every((each) => repositoryOf(each) !== server.repository) === true) return undefined;
  const kept = successor?.object ?? namesakeIn(next, server.object);
  // The change replaces the workload with several new ones, so none of them is its successor.
  if (kept === undefined && namesakeIn(before, other.object) === undefined) return undefined;
  const isIn = (answer: Answer): boolean => {
    const found = pageServerOf(answer, cluster, after.model);
    if (found === undefined) return false;
    const isSameWorkload = idOf(found.object) === idOf(successor?.object ?? server.object);
    // An unknown sidecar may be a proxy that passes the page on.
    if (found.repository !== server.repository) return isSameWorkload && !found.isKnown;
    // Another workload with the same image is a copy, such as the green of a blue, unless the files give it a page.
    const page = pageOf(answer);
    return isSameWorkload || page === pageOf(old) || !hasWords(page) || countIn(next.model, page) === 0;
  };
  if (isIn(now)) return undefined;
  const behind = objectsBehind(namesakeIn(after, other.object) ?? other.object, after.model).map(idOf);
  const mayBeProxy = !other.isKnown && kept !== undefined && behind.includes(idOf(kept));
  return { source: server.object, isIn, possibleProxy: mayBeProxy ? other.object : undefined };
}

/** A bare number, such as a counter, is in any file by chance. */
function hasWords(page: string): boolean {
  return /\p{L}/u.test(page);
}

/** A canary may have answered this time. */
function isStillServed({ isIn }: LostPage, { probe }: Asked, { cluster }: Observed): boolean {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const answer = ask(cluster, [probe]).get(probe);
    if (answer !== undefined && isIn(answer)) return true;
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
