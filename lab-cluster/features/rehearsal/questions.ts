// Finds the open questions of the files, as `kubelab try` asks them, and words them as remarks of a rehearsal.
import { chosenRelease } from '../../api/shared/releases/choice.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { sharedCauseKey } from '../../manifests/application/cause-key.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { nameKey, objectNameOf, titleOf } from '../../manifests/application/object-names.ts';
import { isAccepted } from '../../manifests/project/accepted.ts';
import { correctedNeeds } from '../../manifests/project/config/corrected-needs.ts';
import { modelWithNeeds } from '../../manifests/project/needs/needs.ts';
import { madeUpIn } from '../../manifests/project/values/made-up.ts';
import {
  adviceAbout,
  type FileQuestion,
  otherPlaceOf,
  type QuestionedFiles,
  questionTypeOf,
} from '../runner/result/file-question.ts';
import { fileQuestions } from '../runner/result/find-questions.ts';
import type { Remark } from './rehearsal-types.ts';
import type { Reported } from './rounds.ts';
import type { Setup } from './run/rehearsal-run.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';

type Question = Omit<Remark, 'scenarios'>;

/** Leaves out what the runs have `seen` already. */
export function questionsOf(setup: Setup, seen: readonly Reported[]): readonly Question[] {
  const files = filesOf(setup);
  const asked = seen.map(({ madeUp }) => madeUp);
  const hasFailedStart = seen.some(({ verdict, scenarios }) => verdict === 'finding' && scenarios.includes('start'));
  const predicted = predictions(files).filter(
    (mistake) => !(hasFailedStart && mistake.outcome === 'fails') && !isSeen(mistake, seen),
  );
  return [...fileQuestions(files, asked).map(remarkOf), ...predicted.map((mistake) => predictedRemark(mistake, files))];
}

function filesOf({
  release,
  choice = {},
  leftOut,
  images,
  ignored,
  composed = [],
  needs: corrections,
}: Setup): QuestionedFiles {
  const { namespace, objects: manifests } = release;
  const kubernetes = chosenRelease(choice);
  const { application, needs } = modelWithNeeds({
    kubernetes,
    manifests,
    namespace,
    leftOut,
    images: new ImageCatalogue(images),
  });
  return { release, ignored, composed, model: application, needs: correctedNeeds(needs, corrections, namespace) };
}

function predictions(files: QuestionedFiles): readonly Mistake[] {
  const { model } = files;
  const all = model.around.objects.flatMap((object) => model.mistakesOf(object));
  const open = all.filter((mistake) => questionTypeOf(mistake) !== undefined && !isAnswered(mistake, files));
  return [...new Map(open.map((mistake) => [sharedCauseKey(mistake), mistake])).values()];
}

/** The user has switched the warning off, or it is about a made-up value, which has a question of its own. */
function isAnswered(
  { name, object: faulty, path: field }: Mistake,
  { release, model, ignored }: QuestionedFiles,
): boolean {
  const object = objectNameOf(faulty);
  if (isAccepted({ name, object, field }, { release, ignored })) return true;
  const value = madeUpIn(release, model.around).behind({
    name,
    object,
    isRejection: false,
    isAt: (each, path) => each.kind === object.kind && each.name === object.name && path.join() === field.join(),
  });
  return value !== undefined && value.type !== 'namespace';
}

function isSeen({ name, object: faulty, path }: Mistake, seen: readonly Reported[]): boolean {
  const key = nameKey(objectNameOf(faulty));
  // A finding about a hook also covers a warning about its command.
  const covers = (field: Path): boolean =>
    field.join() === path.join() || (field.includes('lifecycle') && field.every((step, at) => step === path[at]));
  return seen.some(
    ({ cause, object, field }) => object && nameKey(object) === key && (cause === name || covers(field)),
  );
}

function remarkOf({ name, what, because, advice, objects, field, places, need }: FileQuestion): Question {
  return {
    cause: name,
    what,
    because,
    advice,
    object: objects[0],
    field,
    place: places[0],
    ...(name === 'differs-from-compose' && { otherPlace: places[1] }),
    ...(need !== undefined && { need }),
  };
}

function predictedRemark(mistake: Mistake, { release }: QuestionedFiles): Question {
  const { name: cause, because, path: field } = mistake;
  const object = objectNameOf(mistake.object);
  const places = { place: release.placeOf(object, field), otherPlace: otherPlaceOf(mistake, release) };
  return {
    cause,
    what: `${titleOf(object)} may fail`,
    because,
    advice: adviceAbout(mistake) || undefined,
    object,
    field,
    ...places,
  };
}
