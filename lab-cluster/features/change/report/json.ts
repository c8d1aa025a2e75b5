// The report of a change as JSON. Scripts rely on these fields, so each one is named here.
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { resultOfChange } from '../change-result.ts';
import type { ChangeEffect, NotJudged, SideLine } from '../change-types.ts';
import type { Comparison } from './summary.ts';

export function changeJson({ outcome, from, notes, ...report }: Comparison): string {
  const environments = report.environments.map((each) => ({
    name: each.name,
    outcome: each.outcome,
    kubernetes: each.kubernetes,
    applications: each.applications.map(({ name, tool }) => ({ name, tool })),
    effects: each.effects.map(effectFields),
    notJudged: each.notJudged.map(notJudgedFields),
    sharedMistakes: each.shared.length,
    shared: each.shared,
    sharedQuestions: each.sharedQuestions,
    codeNotRun: each.codeNotRun.map(nameFields),
    notRun: each.notRun.map(nameFields),
    untriedRoutes: each.untriedRoutes.map(nameFields),
    workloads: each.workloads.map(({ object, verdict }) => ({ ...nameFields(object), verdict })),
    assumptions: each.assumptions,
  }));
  const { title, caveat } = resultOfChange(report);
  // A change that alters no object has run nothing.
  const words = outcome === 'passed' && environments.length === 0 ? {} : { title, caveat };
  return JSON.stringify(
    { outcome, ...words, from, environments, notJudged: report.notJudged.map(notJudgedFields), notes },
    undefined,
    2,
  );
}

function effectFields(effect: ChangeEffect): object {
  const {
    kind,
    reason,
    object,
    fields,
    others,
    text,
    answers = [],
    advice,
    place,
    otherPlace,
    fails,
    isQuestion,
    isAccepted,
    acceptWith,
  } = effect;
  const words = { text, answers, advice: advice.text, adviceHarm: advice.harm };
  const objects = { object: object && nameFields(object), others: others.map(nameFields) };
  const places = { place: place && placeFields(place), otherPlace: otherPlace && placeFields(otherPlace) };
  return { kind, reason, ...objects, fields, ...words, ...places, fails, isQuestion, isAccepted, acceptWith };
}

function notJudgedFields({ text, objects, place, madeUp }: NotJudged): object {
  return { text, objects: objects.map(nameFields), place: place && placeFields(place), madeUp };
}

function nameFields({ kind, namespace, name }: ObjectName): object {
  return { kind, namespace, name };
}

function placeFields({ file, line, side }: SideLine): object {
  return { file, line, side };
}
