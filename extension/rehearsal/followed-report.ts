// A report, and how the user's files have changed since. It knows the files by their texts, so Undo makes a result
// current again. Pure.
import { findEdits } from '../../lab-cluster/base/text/line-edits.ts';
import { folderOf } from '../../lab-cluster/manifests/validation/warnings/folders.ts';
import type { Finding, RehearsalReport, RehearsedEffect, RehearsedFiles, Remark } from '../../lab-cluster/index.ts';
import type { ReportPage } from '../../webview/rehearsal/protocol.ts';
import { repairedTexts, type Texts } from './repaired-texts.ts';

/** The files with some of the report's repairs. `texts` has only the changed ones. */
interface Version {
  readonly applied: readonly Finding[];
  readonly texts: Texts;
}

export interface TextReplacement {
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

/** All numbers count from 0. */
interface Spot {
  readonly path: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

export class FollowedReport {
  readonly report: RehearsalReport;
  readonly files: RehearsedFiles;
  readonly rehearsed: Texts;
  /** The page names a remark by its index here. The findings are first. */
  readonly remarks: readonly Remark[];
  /** The files that differ from the rehearsed ones. Undefined: deleted. */
  readonly #changed = new Map<string, string | undefined>();
  /** Each version that was offered. Undefined: its repairs cannot be written. */
  readonly #versions = new Map<string, Version | undefined>([['', { applied: [], texts: new Map() }]]);

  constructor(report: RehearsalReport, files: RehearsedFiles) {
    this.report = report;
    this.files = files;
    this.rehearsed = new Map([...files.texts].map(([path, text]) => [path, text.replaceAll('\r\n', '\n')]));
    this.remarks = [...report.findings, ...report.notJudged, ...report.ignored, ...report.unavoidable];
  }

  get state(): ReportPage['state'] {
    return this.#changed.size === 0 ? 'current' : this.#version === undefined ? 'stale' : 'repaired';
  }

  get effects(): readonly RehearsedEffect[] {
    return this.report.change?.effects ?? [];
  }

  get changedFiles(): readonly string[] {
    return [...this.#changed.keys()];
  }

  get applied(): readonly Finding[] {
    return this.#version?.applied ?? [];
  }

  /** The findings whose repairs can be written now. */
  get repairable(): readonly Finding[] {
    const version = this.#version;
    return this.report.findings.filter(
      (each) => version?.applied.includes(each) === false && this.textsWith(each) !== undefined,
    );
  }

  /** Whether the file was rehearsed, or may be a new part of the application. */
  dependsOn(path: string): boolean {
    return this.rehearsed.has(path) || (/\.(?:ya?ml|tpl)$/.test(path) && this.files.folders.includes(folderOf(path)));
  }

  note(path: string, present: string | undefined): void {
    const text = present?.replaceAll('\r\n', '\n');
    if (text === this.rehearsed.get(path)) this.#changed.delete(path);
    else this.#changed.set(path, text);
  }

  /** The files that this repair alone changes. Undefined if there is none that can be written. */
  textsWith(finding: Finding): Texts | undefined {
    return finding.repair && this.#versionWith([finding])?.texts;
  }

  /** What adds these repairs to the present files. Empty if the files have other changes. */
  replacementsFor(findings: readonly Finding[]): readonly TextReplacement[] {
    const next = this.#version && this.#versionWith([...this.applied, ...findings]);
    return [...(next?.texts ?? [])].map(([path, after]) => ({ path, after, before: this.#textOf(path) }));
  }

  /** Undefined also for a line that only Git has. */
  spotOfEffect({ place }: RehearsedEffect): Spot | undefined {
    if (place === undefined || (place.side === 'previous' && this.files.revisionTexts.has(place.file)))
      return undefined;
    return this.spotOf({ place: { path: place.file, line: place.line } });
  }

  /** Where a remark is in the present text. */
  spotOf({
    place,
  }: {
    readonly place?: { readonly path: string; readonly line: number } | undefined;
  }): Spot | undefined {
    if (place === undefined) return undefined;
    const { path } = place;
    const lines = this.#textOf(path).split('\n');
    const edit = findEdits((this.rehearsed.get(path) ?? '').split('\n'), lines).findLast(
      ({ from }) => from < place.line,
    );
    const line = edit === undefined ? place.line - 1 : Math.max(edit.newFrom, place.line - 1 + edit.newTo - edit.to);
    const text = lines[line] ?? '';
    return { path, line, start: Math.max(0, text.search(/[^\s-]/)), end: text.replace(/\s#.*/, '').trimEnd().length };
  }

  /** One repair can contain another, so several versions may fit. */
  get #version(): Version | undefined {
    const fits = ({ texts }: Version): boolean =>
      texts.size === this.#changed.size && [...texts].every(([path, text]) => this.#changed.get(path) === text);
    const all = [...this.#versions.values()].filter((version) => version !== undefined);
    return all.filter(fits).sort((a, b) => b.applied.length - a.applied.length)[0];
  }

  #versionWith(findings: readonly Finding[]): Version | undefined {
    const applied = this.report.findings.filter((each) => findings.includes(each));
    const key = applied.map((each) => this.remarks.indexOf(each)).join();
    if (!this.#versions.has(key)) {
      const texts = repairedTexts(
        this.rehearsed,
        applied.flatMap(({ repair }) => repair ?? []),
      );
      this.#versions.set(key, texts && { applied, texts });
    }
    return this.#versions.get(key);
  }

  #textOf(path: string): string {
    return this.#changed.get(path) ?? this.rehearsed.get(path) ?? '';
  }
}
