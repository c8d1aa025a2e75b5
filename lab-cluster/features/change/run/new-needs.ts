// Lists what the cluster must have only since the change. If the new version's run asks whether it has that, so does
// the change.
import { isIgnored } from '../../../base/causes/ignored.ts';
import { listed } from '../../../base/text/phrases.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf } from '../../../manifests/application/object-names.ts';
import { confirmationOf, unconfirmedKeys } from '../../../manifests/project/needs/confirmation.ts';
import { needText, needTitle } from '../../../manifests/project/needs/need-text.ts';
import type { Need, Use } from '../../../manifests/project/needs/need-types.ts';
import { usesOfKeys } from '../../../manifests/project/needs/uses-of-keys.ts';
import { confirmSentence } from '../../runner/result/confirm-command.ts';
import type { Question } from '../../runner/result/ledger.ts';
import { linesOfField } from '../../try/trial.ts';
import type { ChangeEffect, EffectKind } from '../change-types.ts';
import type { Setting } from '../touched/owners/setting.ts';
import { delivers } from '../watch/custom-kinds.ts';
import { titlesOf } from '../watch/words.ts';
import type { Watched } from '../watcher.ts';
import { creates, type Sides } from './needs.ts';

/** What only rejected objects need is left out. `whole`: all applications of the previous version. */
export function newNeeds(sides: Sides, watched: Watched, whole: Setting): readonly ChangeEffect[] {
  const { previous, next } = sides;
  const rejected = objectsWith('rejected', watched);
  const leftBehind = objectsWith('left-behind', watched);
  const known = new Map(previous.needs.map((need) => [nameKey(need), need]));
  return next.needs.flatMap((need) => {
    const use = need.neededBy.find(({ object }) => !rejected.has(nameKey(objectNameOf(object))));
    // A new image is named with the pods that it replaces.
    if (use === undefined || need.kind === 'image' || need.madeFrom !== undefined) return [];
    // If the tool deletes the object, the run shows what follows.
    if (creates(previous, need) && !leftBehind.has(nameKey(need))) return [];
    if (need.kind === 'CustomResourceDefinition' && isInstalled(use, whole)) return [];
    return effectOf(need, known.get(nameKey(need)), use, sides, watched) ?? [];
  });
}

function objectsWith(wanted: EffectKind, { effects }: Watched): ReadonlySet<string> {
  return new Set(effects.flatMap(({ kind, object }) => (object && kind === wanted ? nameKey(object) : [])));
}

/** An operator installs the kinds of its group together. */
function isInstalled({ object }: Use, whole: Setting): boolean {
  const sign = delivers(object) ? `kind: ${object.kind}` : `apiVersion: ${object.apiVersion}`;
  return whole.mentions(sign).length > 0;
}

/** `old` is the same need of the previous version. Undefined if that already had all of it. */
function effectOf(
  need: Need,
  old: Need | undefined,
  use: Use,
  { next }: Sides,
  { questions }: Watched,
): ChangeEffect | undefined {
  const { kind, namespace, name, keys = [] } = need;
  const reason = old === undefined || old.madeFrom !== undefined ? 'outside-object' : 'outside-key';
  const addedKeys = keys.filter((key) => old?.keys?.includes(key) !== true);
  if (reason === 'outside-key' && addedKeys.length === 0) return undefined;
  const ofKeys = reason === 'outside-key' ? usesOfKeys(need, addedKeys) : [];
  const uses = ofKeys.length > 0 ? ofKeys : need.neededBy;
  const others = [...new Set(uses.map(({ object }) => object))].map(objectNameOf);
  const isOptional = kind === 'node label' && others.every((each) => each.kind === 'DaemonSet');
  const text = isOptional
    ? `Only nodes with the label ${name} get a pod of ${titlesOf(others)}.`
    : `${titlesOf(others)} ${others.length === 1 ? 'needs' : 'need'} ${lackText(need, old, addedKeys, use)}.`;
  const { project, showPath, ignored } = next.request;
  const confirmation = confirmationOf(need, next.release.namespace);
  const question = questions.find((each) => each.need === confirmation);
  const isAccepted =
    ['new-need', reason].some((each) => isIgnored(each, name, ignored)) || isSwitchedOff(question, ignored);
  // An entry that names no keys satisfies a try, but it can't have meant a key that the change adds.
  const isAsked = question !== undefined || (reason === 'outside-key' && need.confirmed !== undefined);
  const isOpen =
    isAsked && (reason === 'outside-object' || unconfirmedKeys(need).some((key) => addedKeys.includes(key)));
  const advice = `${question?.advice ?? 'Check the spelling'}. ${confirmSentence([confirmation], showPath(project.root))}`;
  const { object, path } = ofKeys[0] ?? use;
  const [line] = linesOfField(next, object, path);
  return {
    kind: 'new-need',
    reason,
    object: { kind, namespace, name },
    fields: [],
    others,
    text,
    advice: isOpen ? safe(advice) : NO_ADVICE,
    place: line && { ...line, side: 'next' },
    fails: false,
    isQuestion: isOpen && !isAccepted,
    isAccepted,
  };
}

/** As in `kubelab try`, `--ignore missing-secret:web` names the object that needs it. */
function isSwitchedOff(question: Question | undefined, ignored: readonly string[]): boolean {
  return question?.objects.every(({ name }) => isIgnored(question.name, name, ignored)) === true;
}

function lackText(need: Need, old: Need | undefined, addedKeys: readonly string[], { object }: Use): string {
  if (old?.madeFrom !== undefined) return `${needTitle(need)}, which no ${old.madeFrom.kind} makes any more`;
  const absent = 'which the files do not create';
  if (old !== undefined)
    return `the ${addedKeys.length === 1 ? 'key' : 'keys'} ${listed(addedKeys)} in ${needTitle(need)}, ${absent}`;
  // The name of a definition has a plural, which is only a guess.
  if (need.kind === 'CustomResourceDefinition')
    return `the ${need.kind} for ${object.kind} in ${object.apiVersion}, ${absent}`;
  return `${needText(need)}, ${absent}`;
}
