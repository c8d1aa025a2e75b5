// The messages with which a web worker asks the editor for the user's files.
import type { FileContent, WantedFile } from './fetched-files.ts';

export interface FileService {
  contents(wanted: readonly WantedFile[]): Promise<readonly FileContent[]>;
  /** For a file that the user has named. Undefined if it is too large. */
  read(file: { readonly path: string; readonly maxBytes: number }): Promise<Uint8Array | undefined>;
  write(file: { readonly path: string; readonly bytes: Uint8Array }): Promise<void>;
}

interface FileRequest {
  readonly fileRequest: number;
  readonly method: keyof FileService;
  readonly params: unknown;
}

interface FileAnswer {
  readonly fileAnswer: number;
  readonly result?: unknown;
  readonly error?: string;
}

/** For the worker. `receive` returns false for a message that is no answer about files. */
export function createFileClient(post: (request: object) => void): {
  readonly service: FileService;
  receive(message: unknown): boolean;
} {
  const pending = new Map<number, (answer: FileAnswer) => void>();
  let lastId = 0;
  const calling = (method: keyof FileService) => (params: unknown) =>
    new Promise<never>((resolve, reject) => {
      pending.set(++lastId, ({ result, error }) =>
        error === undefined ? resolve(result as never) : reject(new Error(error)),
      );
      post({ fileRequest: lastId, method, params } satisfies FileRequest);
    });
  return {
    service: { contents: calling('contents'), read: calling('read'), write: calling('write') },
    receive(message) {
      const id = (message as FileAnswer | null)?.fileAnswer ?? 0;
      pending.get(id)?.(message as FileAnswer);
      return pending.delete(id);
    },
  };
}

/** For the editor. Returns false for a message that is no request for files. */
export function answerFileRequest(message: unknown, service: FileService, post: (answer: FileAnswer) => void): boolean {
  if ((message as FileRequest | null)?.fileRequest === undefined) return false;
  const { fileRequest: fileAnswer, method, params } = message as FileRequest;
  service[method](params as never).then(
    (result: unknown) => post({ fileAnswer, result }),
    (error: Error) => post({ fileAnswer, error: error.message }),
  );
  return true;
}
