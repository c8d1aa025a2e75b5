// Explains the lines of open files in the worker, together with the other files of their application.
import type { ExplainedFiles } from '../../lab-cluster/manifests/fields/explained-files.ts';
import { loadFields } from '../../lab-cluster/manifests/fields/load-fields.ts';
import type { FileRole } from '../../lab-cluster/manifests/validation/file-role.ts';
import { finished, type ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import type { ManifestFile } from '../../lab-cluster/manifests/validation/warnings/written-document.ts';
import { definesOneOf, objectsIn } from './other-versions.ts';
import type { WorkspaceWarnings } from './workspace-warnings.ts';

export class ExplainedTexts {
  readonly #reader: ManifestReader;
  readonly #warnings: WorkspaceWarnings;
  readonly #roleOf: (file: string) => FileRole;
  /** The hover asks about the same text again and again. `workspace` is replaced when any file changes. */
  #last: { file: string; text: string; workspace: unknown; explained: ExplainedFiles } | undefined;

  constructor(reader: ManifestReader, warnings: WorkspaceWarnings, roleOf: (file: string) => FileRole) {
    this.#reader = reader.another();
    this.#warnings = warnings;
    this.#roleOf = roleOf;
  }

  of(file: string, text: string): ExplainedFiles {
    const { state } = this.#warnings;
    const last = this.#last;
    if (last?.file === file && last.text === text && last.workspace === state?.warnings) return last.explained;
    const known = state?.files.get(file);
    const files = new Map([[file, known?.text === text ? known : this.#read(file, text)]]);
    const isOtherVersion = definesOneOf(objectsIn(files.get(file)), state?.settings.namespace ?? 'default');
    for (const other of known === undefined ? [] : (state?.warnings.appliedWith(file) ?? [])) {
      const content = state?.files.get(other);
      if (other !== file && content !== undefined && !isOtherVersion(content)) files.set(other, content);
    }
    const explained = new (loadFields().ExplainedFiles)(files);
    this.#last = { file, text, workspace: state?.warnings, explained };
    return explained;
  }

  /** The workspace's copy can be older, or have values in place of its variables. Then its offsets don't fit. */
  #read(file: string, text: string): ManifestFile {
    finished(this.#reader.read(file, text, this.#roleOf(file)));
    const documents = this.#reader.documentsOf(file);
    return { text, documents: () => documents };
  }
}
