// Draws the Application picture of a chart or an overlay. While the files have an error, it keeps the last valid
// picture.
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import { looksIn } from '../../../lab-cluster/pictures/legend/looks.ts';
import { MAX_DRAWN_OBJECTS } from '../../../lab-cluster/manifests/validation/picture/drawn-objects.ts';
import type { PictureOptions, RenderedSource } from '../../../lab-cluster/manifests/sources/source-types.ts';
import { failurePlace, MAX_FILE_LINKS, nameIn } from '../file-names.ts';
import type { Failure, SourcePreview } from '../source-protocol.ts';

const NOTHING: Diagram = { source: 'files', cards: [], lines: [], problems: [], namespaces: [] };

export class SourcePicture {
  #last: { readonly path: string; readonly answer: SourcePreview } | undefined;

  draw(
    rendered: RenderedSource,
    failure: Failure | undefined,
    options: Omit<PictureOptions, 'nameOf' | 'looks'>,
  ): SourcePreview {
    const { source } = rendered;
    const last = this.#last?.path === source.path ? this.#last.answer : undefined;
    if (failure !== undefined) {
      const { preview, paths } = last ?? { preview: { diagram: NOTHING, files: [], objectCount: 0 }, paths: {} };
      const effect = last === undefined ? 'there is nothing to draw' : 'the picture shows the last valid version';
      return { preview: { ...preview, notice: `${failurePlace(source, failure)} has an error, so ${effect}.` }, paths };
    }
    const paths = new Map<string, string>();
    const nameOf = (path: string): string => {
      const short = nameIn(source, path);
      const name = (paths.get(short) ?? path) === path ? short : path;
      paths.set(name, path);
      return name;
    };
    const files = [
      ...new Set([...mainFilesOf(rendered), ...rendered.rendering.documents.map((each) => each.source)]),
    ].map(nameOf);
    const looks = new Map([...looksIn(last?.preview.diagram ?? NOTHING), ...looksIn(options.cluster ?? NOTHING)]);
    const { diagram, objectCount, leftOut } = rendered.picture({ ...options, nameOf, looks });
    const notice = noticeOf(source.type, objectCount, leftOut);
    const preview = {
      diagram,
      objectCount,
      files: files.slice(0, MAX_FILE_LINKS),
      ...(notice !== undefined && { notice }),
    };
    this.#last = { path: source.path, answer: { preview, paths: Object.fromEntries(paths) } };
    return this.#last.answer;
  }
}

function mainFilesOf({ source }: RenderedSource): readonly string[] {
  return source.type === 'chart' ? source.valueFiles : [];
}

function noticeOf(type: string, objectCount: number, leftOut: number): string | undefined {
  if (objectCount > MAX_DRAWN_OBJECTS)
    return `This ${type} has ${objectCount} objects. A preview shows at most ${MAX_DRAWN_OBJECTS}.`;
  if (leftOut > 0) return `The picture leaves out ${counted(leftOut, 'invalid manifest')}.`;
  return objectCount === 0 ? `This ${type} renders no objects.` : undefined;
}
