// A call of the page to the extension, as one value that a test can compare or send.
import type { ExtensionApi } from '../extension-api.ts';
import type { RpcMessage } from '../protocol.ts';

type Argument<Method> = Method extends (argument: infer Given) => unknown ? Given : never;

/** The name of the method, and the fields of its argument. */
export type PageCall = {
  [Name in keyof ExtensionApi]: { readonly type: Name } & Argument<ExtensionApi[Name]>;
}[keyof ExtensionApi];

/** The fields of birpc's frames. */
interface Frame {
  readonly m: string;
  readonly a: readonly (object | undefined)[];
  readonly r?: unknown;
  readonly e?: string;
}

export function callIn({ frame }: RpcMessage): PageCall {
  const { m: type, a: argumentList } = frame as Frame;
  return { type, ...argumentList[0] } as PageCall;
}

export function messageFor({ type, ...argument }: { readonly type: string }): RpcMessage {
  return { type: 'rpc', frame: { t: 'q', i: 'test', m: type, a: [argument] } };
}

export function answerIn({ frame }: RpcMessage): { readonly result: unknown; readonly error: string | undefined } {
  const { r: result, e: error } = frame as Frame;
  return { result, error };
}
