// The manual as the packages carry it. scripts/lib/manual.mjs makes it from docs/.

/** Below the folder of the extension or of the npm package. */
export const MANUAL_FILE = 'dist/manual/manual.json';
/** The indexes of its search, for the CLI, which would otherwise build them for each question. */
export const INDEXES_FILE = 'dist/manual/indexes.json';
/** The title and the lesson's folder of each answer's example, by `answer/NAME`. */
export const EXAMPLES_FILE = 'dist/manual/examples.json';

export interface Manual {
  /** The Markdown above the contents. */
  readonly introduction: string;
  /** The first part has no title. It has the pages that the introduction names. */
  readonly parts: readonly ManualPart[];
  /** In the order of the contents. */
  readonly pages: readonly ManualPage[];
  /**
   * What the search may read of each lesson, drill and exam task. The ids are those of the steps, such as `lesson/dns`.
   */
  readonly steps?: readonly ManualPage[];
  /** The questions that pages and actions answer, by the id of the page or command. */
  readonly questions?: Readonly<Record<string, readonly string[]>>;
  /** The size of each picture, by its name below media/. */
  readonly pictures: Readonly<Record<string, { readonly width: number; readonly height: number }>>;
}

/** Learn, Teach, Use, Reference or Answers. */
export interface ManualPart {
  readonly title: string;
  /** A topic's title may be empty. `label` is the page's name in the contents. */
  readonly topics: readonly {
    readonly title: string;
    readonly entries: readonly { readonly place: string; readonly label: string }[];
  }[];
}

export interface ManualPage {
  /**
   * Such as `use/try`. A *place* is an id with an optional anchor, such as `use/keys#replace-the-keys`. The contents
   * are the empty place.
   */
  readonly id: string;
  readonly title: string;
  /** Without the title. Each link has a place or a web address, and each picture its name. */
  readonly markdown: string;
  /** The questions that it answers, and the error messages that it explains. */
  readonly asked?: readonly string[] | undefined;
  /** Only for a page such as `answers/oomkilled`. */
  readonly answer?: AnswerFacts;
}

interface AnswerFacts {
  readonly docs: { readonly title: string; readonly url: string };
  /** The step that teaches more. */
  readonly lesson: string;
  /** How its example begins. Markdown. */
  readonly situation: string;
  /** It explains something that has gone wrong. */
  readonly isProblem?: boolean;
}

export type HitKind = 'Answer' | 'Lesson' | 'Drill' | 'Exam task' | 'Action' | 'Manual';

export interface Hit {
  readonly kind: HitKind;
  /** In the manual, or in the text of a step. */
  readonly place: string;
  readonly title: string;
  /** Empty for the top of a page. */
  readonly heading: string;
  /** Every second piece is a word that was searched for. */
  readonly excerpt: readonly string[];
  /** It only touches the subject, and may not answer the question. */
  readonly isRelated?: boolean;
  /** The id of a lesson, drill or exam task. */
  readonly step?: string;
  /** The id of an action. */
  readonly command?: string;
}

export const NOTHING_FITS =
  'Nothing fits. Try a few words in English, the name of a kind, or the core of the error message.';
const ONLY_RELATED = 'Nothing answers this directly. These results are related, and may still help.';
export const ANSWERS_WAIT = 'Answers are not available during a mock exam.';

/** Such as "Answer", or "Related answer". */
export function kindText({ kind, isRelated }: Hit): string {
  if (isRelated !== true) return kind;
  return kind === 'Manual' ? 'Related page' : `Related ${kind.toLowerCase()}`;
}

/** What the reader must know before reading the hits. Undefined if one of them fits well. */
export function caveatOf(hits: readonly Hit[]): string | undefined {
  if (hits.length === 0) return NOTHING_FITS;
  return hits.every(({ isRelated }) => isRelated) ? ONLY_RELATED : undefined;
}

/** What the search may read during a mock exam. */
export function withoutTeaching(manual: Manual): Manual {
  return { ...manual, pages: manual.pages.filter(({ answer }) => answer === undefined), steps: [] };
}

/** Of a teacher's step, the search knows only what the course's index has. */
export function stepPage(
  step: Pick<ManualPage, 'id' | 'title'> & { readonly summary: string; readonly taskTitles: readonly string[] },
): ManualPage {
  return { id: step.id, title: step.title, markdown: [step.summary, ...step.taskTitles].join('\n\n') };
}

/** The subject of the example on an answer's page. */
export function exampleOf(place: string): string {
  return place.replace('answers/', 'answer/');
}

/** The file has the picture as a data URL, because a webview can load nothing else in every host. */
export function pictureFile(name: string): string {
  return `dist/manual/pictures/${name}.txt`;
}
