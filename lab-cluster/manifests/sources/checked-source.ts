// One rendering with all that is asked of it. Its documents get the same checks, model and picture as a file of plain
// manifests.
import { isSopsText } from '../application/sops.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { ObjectName } from '../application/model-types.ts';
import { stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import type { FieldHelp } from '../validation/assist/hover.ts';
import { type FieldPath, firstLine, pathAt, placeOf, type Range, underline } from '../validation/field-ranges.ts';
import { finished, type ManifestReader } from '../validation/manifest-reader.ts';
import { findMistakes } from '../validation/explain/find-mistakes.ts';
import type { CheckObject, Problem } from '../validation/manifest-types.ts';
import { drawnObjects } from '../validation/picture/drawn-objects.ts';
import { filesDiagram } from '../validation/picture/files-diagram.ts';

import { movedProblem } from '../validation/reading-change.ts';
import { refusedProblems } from '../validation/refused-problems.ts';
import { FileWarnings } from '../validation/warnings/file-warnings.ts';
import { Kustomizations } from '../validation/warnings/kustomizations.ts';
import { CHART_WARNINGS, switchOffLine } from '../validation/warnings/switches.ts';
import type { ManifestFile, PlacedDocument, WrittenPart } from '../validation/warnings/written-document.ts';
import type { Place, RenderedDocument, Rendering } from '../../clients/rendering/rendering.ts';
import { completionsInTemplate } from './chart/completions.ts';
import { missingValues } from './chart/missing-values.ts';
import { withNameProblems } from './chart/name-problems.ts';
import { definitionsInChart, helpInChart } from './chart/navigation.ts';
import { originMarkdown } from './origin-help.ts';
import { fileText, isPacked } from './places.ts';
import { parsed, RenderedText, type Spot } from './rendered-text.ts';
import { ProblemPlacer, type Rendered, withoutRepeats } from './source-problems.ts';
import type * as Types from './source-types.ts';

interface Parts extends Rendered {
  readonly rendering: Rendering;
  readonly request?: Types.RenderedSource['request'];
  readonly paths: ReadonlySet<string>;
  readonly namespace: string;
  readonly check: CheckObject;
  readonly reader: ManifestReader;
  readonly kubernetes: Types.ProblemOptions['release'];
}

interface Read {
  readonly problems: readonly Problem[];
  readonly documents: readonly PlacedDocument[];
}

export class CheckedSource implements Types.RenderedSource {
  readonly source: Types.Source;
  readonly rendering: Rendering;
  readonly request: Types.RenderedSource['request'];
  readonly #parts: Parts;
  readonly #text: RenderedText;
  readonly #placer: ProblemPlacer;
  /** The name of the rendered text, as if it were a file in the source's folder. */
  readonly #key: string;
  #read: Read | undefined;
  #missing: readonly Types.MissingValue[] | undefined;

  constructor(parts: Parts) {
    this.source = parts.source;
    this.rendering = parts.rendering;
    this.request = parts.request;
    this.#parts = parts;
    this.#text = new RenderedText(parts.rendering.documents, parts.source.path);
    this.#placer = new ProblemPlacer(parts, this.#text);
    this.#key = `${parts.source.path}/rendered`;
  }

  get paths(): readonly string[] {
    return [...this.#parts.paths];
  }

  get isLoaded(): boolean {
    return this.source.type === 'overlay' || this.#parts.chart !== undefined;
  }

  get chart(): Types.RenderedSource['chart'] {
    return this.#parts.chart?.loaded;
  }

  missingValues(): readonly Types.MissingValue[] {
    const { chart, check, reader } = this.#parts;
    const catalogFor = reader.catalogFor(this.#key, this.text());
    return (this.#missing ??=
      chart === undefined ? [] : missingValues(chart, this.rendering, (object) => check(object, catalogFor)));
  }

  narrowedTo(texts: readonly string[]): CheckedSource {
    const wanted = new Set(texts);
    const documents = this.rendering.documents.filter(({ text }) => wanted.has(text));
    return new CheckedSource({ ...this.#parts, rendering: { ...this.rendering, documents } });
  }

  text(): string {
    return this.#text.text;
  }

  file(): ManifestFile {
    return {
      text: this.text(),
      documents: () => finished(this.#reading()).documents,
      writtenAt: (range) => this.#writtenAt(range),
    };
  }

  *problems(options: Types.ProblemOptions): Generator<void, readonly Types.SourceProblem[]> {
    const { chart, check, reader } = this.#parts;
    const { failures, unknown } = this.rendering;
    const { problems } = yield* this.#reading();
    const catalogFor = reader.catalogFor(this.#key, this.text());
    const inObjects = yield* this.#placer.place(problems, (text) => {
      const read = readDocument(text);
      if (!read.ok) return [{ code: 'yaml', severity: 'error' }];
      const mistakes = findMistakes(read.value, check(read.value, catalogFor), { check, catalogFor });
      return mistakes
        .flatMap((each) => [each, ...each.others])
        .map(({ finding: { field, severity } }) => ({ code: field, severity }));
    });
    // The error of the document itself has a better place than Helm's.
    const isExplained = problems.some(
      ({ code, severity }) => severity === 'error' && (code === 'yaml' || code === 'file'),
    );
    const stopping = failures.filter(({ message }) => !(isExplained && message.includes('YAML parse error')));
    const errors = [
      ...stopping.map((failure) => this.#placer.failure(failure, { severity: 'error' })),
      ...unknown.map((failure) => this.#placer.failure(failure, { severity: 'information', isUnchecked: true })),
      ...inObjects,
    ];
    // Without all objects, a whole link would look broken.
    const warnings = stopping.length > 0 ? [] : yield* this.#warnings(options);
    const isOn = (problem: Types.SourceProblem): boolean =>
      !CHART_WARNINGS.includes(problem.code) ||
      !(options.ignored?.includes(problem.code) === true || this.#placer.isOff(problem.code, problem));
    const all = withoutRepeats([
      ...(chart === undefined ? errors : withNameProblems(chart, errors).filter(isOn)),
      ...warnings,
    ]);
    return all.toSorted((a, b) => (a.path === b.path ? a.start - b.start : a.path < b.path ? -1 : 1));
  }

  refused(object: ObjectName, status: Status): readonly Types.SourceProblem[] {
    const { document } = this.#find(object) ?? {};
    if (document === undefined) return [];
    const problems = refusedProblems(document.text, status).map((problem) =>
      movedProblem(problem, this.#text.startOf(document)),
    );
    return withoutRepeats(finished(this.#placer.place(problems)));
  }

  sourceOfField(object: ObjectName, path: FieldPath): Types.FieldSource | undefined {
    const found = this.#find(object);
    return (
      found &&
      this.#placer.sourceOf(
        this.#placer.blame({
          spot: spotOfField(found.document, [...found.root, ...(path.length === 0 ? ['kind'] : path)]),
        }),
      )
    );
  }

  helpInText(offset: number): Types.RenderedFieldHelp | null {
    const at = this.#text.spotOf({ start: offset, end: offset + 1 });
    const start = at && this.#text.startOf(at.document);
    if (at === undefined || start === undefined || offset < start) return null;
    const tree = parsed(at.document)?.tree;
    const field = tree && pathAt(tree, at.start);
    const spot = field === undefined || field.path.length === 0 ? at : spotOfField(at.document, field.path);
    const blame = this.#placer.blame({ spot });
    const { related, ...place } = this.#placer.sourceOf(blame);
    const range = field?.onKey ?? (spot.start <= at.start && at.start < spot.end ? spot : at);
    const places = [place, ...related.map(({ message: _, ...other }) => other)];
    return { start: start + range.start, end: start + range.end, markdown: originMarkdown(this.#parts, blame), places };
  }

  picture(options: Types.PictureOptions): Types.SourcePicture {
    const { namespace } = this.#parts;
    const files = new Map([[this.#key, this.file()]]);
    const drawn = drawnObjects({
      files,
      kustomizations: new Kustomizations(new Map()),
      folders: [],
      loose: [this.#key],
      namespace,
    });
    return {
      diagram: filesDiagram(drawn, { ...options, files, namespace }),
      objectCount: drawn.objects.length,
      leftOut: drawn.unreadable.length,
    };
  }

  helpAt(path: string, offset: number): FieldHelp | null {
    return this.#parts.chart === undefined ? null : helpInChart(this.#parts.chart, path, offset);
  }

  definitionsAt(path: string, offset: number): readonly Place[] {
    return this.#parts.chart === undefined ? [] : definitionsInChart(this.#parts.chart, path, offset);
  }

  completionsAt(path: string, offset: number): Types.Completions | null {
    return this.#parts.chart === undefined ? null : completionsInTemplate(this.#parts.chart, path, offset);
  }

  *#reading(): Generator<void, Read> {
    if (this.#read !== undefined) return this.#read;
    const { reader } = this.#parts;
    const { problems } = yield* reader.read(this.#key, this.text(), 'rendered');
    return (this.#read = { problems, documents: reader.documentsOf(this.#key) });
  }

  *#warnings(options: Types.ProblemOptions): Generator<void, readonly Types.SourceProblem[]> {
    const { files, namespace } = this.#parts;
    const cluster = options.cluster && { ...options.cluster, namespace };
    const found = yield* new FileWarnings(new Map([[this.#key, this.file()]]), {
      ...options,
      cluster,
      release: this.#parts.kubernetes,
      purpose: 'command',
    }).of(this.#key);
    const warnings = (yield* this.#placer.place(found)).filter((warning) => !this.#placer.isOff(warning.code, warning));
    return warnings.map((warning) => {
      if (options.purpose !== 'editor' || warning.outcome === undefined || !/\.ya?ml$/.test(warning.path))
        return warning;
      const text = fileText(files, warning);
      // A comment in front of `{{-` would swallow the text of that action.
      if (text.startsWith('{{', warning.start) || isSopsText(text)) return warning;
      const changes = [switchOffLine(text, warning.start, warning.code)];
      return {
        ...warning,
        fixes: [...warning.fixes, { title: `Switch ${warning.code} off for this line`, changes, isLastResort: true }],
      };
    });
  }

  #writtenAt(range: Range): WrittenPart | undefined {
    const spot = this.#text.spotOf(range);
    const place = spot && this.#placer.sourceOf(this.#placer.blame({ spot }));
    if (place === undefined) return undefined;
    const { path: file, start, end } = place;
    return {
      file,
      start,
      end,
      text: isPacked(place) ? '' : fileText(this.#parts.files, place),
      isOff: (name) => this.#placer.isOff(name, place),
    };
  }

  /** `root` is the path of an item of a List. */
  #find({
    kind,
    namespace,
    name,
  }: ObjectName): { readonly document: RenderedDocument; readonly root: FieldPath } | undefined {
    const found = this.rendering.documents.flatMap((document) => {
      const value = document.text.includes(name) ? valueAt(readDocument(document.text), ['value']) : undefined;
      const items = valueAt(value, ['items']);
      const roots: readonly FieldPath[] = Array.isArray(items) ? items.map((_, index) => ['items', index]) : [[]];
      return roots.flatMap((root) => {
        const metadata = valueAt(value, [...root, 'metadata']);
        const isNamed =
          stringAt(valueAt(value, root), 'kind') === kind &&
          (stringAt(metadata, 'name') || stringAt(metadata, 'generateName')) === name;
        return isNamed ? [{ document, root, namespace: stringAt(metadata, 'namespace') }] : [];
      });
    });
    return found.find((each) => each.namespace === namespace) ?? found.find((each) => !each.namespace || !namespace);
  }
}

function spotOfField(document: RenderedDocument, path: FieldPath): Spot {
  const tree = parsed(document)?.tree;
  const range = tree && underline(placeOf(tree, path), document.text);
  return { document, ...firstLine(document.text, range ?? { start: 0, end: 1 }) };
}
