// Lets another thread see exactly the files that this one has read, even if they were a pipe or have changed since.
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';

/** The answer to each question about the files. */
export type Reads = Map<string, unknown>;

/** Answers from `reads`, and adds what is missing there from `files`. Without `files`, a missing answer is an error. */
export function recordedFiles(reads: Reads, files?: SourceFiles): SourceFiles {
  const recorded =
    <T>(question: string, read: (from: SourceFiles, path: string) => T) =>
    (path: string): T => {
      const key = `${question} ${path}`;
      if (!reads.has(key)) {
        if (files === undefined) throw new Error(`the main thread has not read "${path}"`);
        reads.set(key, read(files, path));
      }
      return reads.get(key) as T;
    };
  return {
    text: recorded('text', (from, path) => from.text(path)),
    bytes: recorded('bytes', (from, path) => from.bytes(path)),
    names: recorded('names', (from, path) => from.names(path)),
    realPath: recorded('realPath', (from, path) => from.realPath?.(path)),
  };
}

type GitQuestions = Pick<ProjectRequest, 'askGit' | 'isTracked'>;

/** The same for what Git says about the files. A question that neither `reads` nor `git` can answer gets a no. */
export function recordedGit(reads: Reads, git: GitQuestions = {}): GitQuestions {
  const recorded = (key: string, answer: () => boolean | undefined): boolean => {
    if (!reads.has(key)) reads.set(key, answer());
    return reads.get(key) === true;
  };
  return {
    isTracked: (path) => recorded(`tracked ${path}`, () => git.isTracked?.(path)),
    askGit(top) {
      if (!recorded(`checkout ${top}`, () => git.askGit?.(top) !== undefined)) return undefined;
      return {
        isIgnored: (path) => recorded(`ignored ${top} ${path}`, () => git.askGit?.(top)?.isIgnored(path)),
        isTracked: (path) => recorded(`tracked ${top} ${path}`, () => git.askGit?.(top)?.isTracked(path)),
      };
    },
  };
}
