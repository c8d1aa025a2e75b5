// Lists what Node's built-in objects have and ours lack. A program that uses such a part ends with a message about our
// limit, because a TypeError would look like its own bug. Any other unknown name stays a mistake of the program.
import type { Realm } from './realm.ts';
import { JsObject, NotSimulated } from './values.ts';

/** The names are those of Node 26. Each word is a regular expression, and also stands for its form with `Sync`. */
const MISSING = {
  Object: `defineProperties defineProperty getOwnPropertyDescriptor getOwnPropertyDescriptors
    getOwnPropertyNames getOwnPropertySymbols groupBy hasOwn is isExtensible isFrozen isSealed preventExtensions
    seal setPrototypeOf`,
  Array: 'fromAsync',
  String: 'fromCodePoint raw',
  Number: 'MIN_VALUE NEGATIVE_INFINITY NaN POSITIVE_INFINITY',
  Date: 'UTC',
  Promise: 'any try withResolvers',
  Map: 'groupBy',
  Buffer: `BYTES_PER_ELEMENT allocUnsafe allocUnsafeSlow compare copyBytesFrom fromBase64 fromHex
    isEncoding of poolSize stringLength`,
  Math: `LN10 LN2 LOG10E LOG2E SQRT1_2 SQRT2 acosh asinh atanh clz32 cosh expm1 f16round fround
    imul log1p sinh tanh`,
  JSON: 'isRawJSON rawJSON',
  console: `Console assert clear context count countReset createTask dir dirxml group groupCollapsed
    groupEnd profile profileEnd table time timeEnd timeLog timeStamp`,
  process: `abort addListener addUncaughtExceptionCaptureCallback allowedNodeEnvironmentFlags argv0
    availableMemory binding chdir config constrainedMemory cpuUsage debugPort dlopen emit emitWarning eventNames
    execArgv execPath execve features finalization getActiveResourcesInfo getBuiltinModule getMaxListeners getegid
    geteuid getgid getgroups getuid hasUncaughtExceptionCaptureCallback initgroups kill listenerCount listeners
    loadEnvFile mainModule moduleLoadList off once openStdin ppid prependListener prependOnceListener rawListeners
    reallyExit ref release removeAllListeners removeListener report resourceUsage setMaxListeners
    setSourceMapsEnabled setUncaughtExceptionCaptureCallback setegid seteuid setgid setgroups setuid
    sourceMapsEnabled threadCpuUsage title umask unref`,
  'Array.prototype': `copyWithin findLast findLastIndex reduceRight to.+String toReversed toSorted toSpliced
    with`,
  'String.prototype': `anchor big blink bold fixed fontcolor fontsize isWellFormed italics link small strike sub
    sup toWellFormed trimLeft trimRight`,
  'Number.prototype': 'toExponential valueOf',
  'Date.prototype': `getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth setSeconds
    setTime setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth setUTCSeconds
    setYear toDateString toGMTString toTemporalInstant toTimeString`,
  'Map.prototype': 'getOrInsert getOrInsertComputed',
  'Set.prototype': `difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union`,
  'RegExp.prototype': `compile dotAll flags global hasIndices ignoreCase multiline source sticky unicode
    unicodeSets`,
  'Buffer.prototype': `BYTES_PER_ELEMENT at buffer byteLength byteOffset compare copy copyWithin entries equals
    every fill filter find findIndex findLast findLastIndex forEach includes indexOf inspect join keys lastIndexOf
    map offset parent reduce reduceRight reverse set setFromBase64 setFromHex slice some sort subarray swap16
    swap32 swap64 toBase64 toHex toJSON to.+String toReversed toSorted values with write read.+ write.+`,
  'Object.prototype': 'isPrototypeOf propertyIsEnumerable toLocaleString valueOf',
  child_process: 'ChildProcess execFile execFileSync fork spawn spawnSync',
  fs: `Dir Dirent FileReadStream FileWriteStream ReadStream Stats Utf8Stream WriteStream access
    chmod chown close constants copyFile cp createReadStream createWriteStream exists fchmod fchown fdatasync
    fstat fsync ftruncate futimes glob lchown link lstat lutimes mkdtemp mkdtempDisposableSync mkstemp open
    openAsBlob opendir read readlink readv realpath rename rm rmdir statfs symlink truncate unwatchFile utimes
    watch watchFile write writev`,
  'fs/promises': `access chmod chown constants copyFile cp glob lchmod lchown link lstat lutimes mkdtemp
    mkdtempDisposable mkstemp open opendir readlink realpath rename rm rmdir statfs symlink truncate utimes watch`,
  http: `Agent ClientRequest CloseEvent IncomingMessage METHODS MessageEvent OutgoingMessage
    STATUS_CODES Server ServerResponse WebSocket globalAgent isValidHeaderName isValidHeaderValue maxHeaderSize
    setGlobalProxyFromEnv setMaxIdleHTTPParsers validateHeaderName validateHeaderValue websocketMask
    websocketUnmask`,
  https: 'Agent Server globalAgent',
  os: `availableParallelism constants devNull endianness getPriority homedir machine setPriority
    tmpdir userInfo version`,
  path: `delimiter format isAbsolute matchesGlob normalize parse posix relative toNamespacedPath
    win32`,
  'timers/promises': 'scheduler setImmediate setInterval',
  util: `MIMEParams MIMEType TextDecoder TextEncoder aborted callbackify
    convertProcessSignalToExitCode debounce debug debuglog deprecate diff formatWithOptions getCallSites
    getSystemErrorMap getSystemErrorMessage getSystemErrorName inherits isArray isDeepStrictEqual
    isPartialDeepStrictEqual markPromiseAsHandled parseArgs parseEnv promisify setTraceSigInt
    stripVTControlCharacters styleText throttle toUSVString transferableAbortController transferableAbortSignal
    types`,
  readline: 'Interface clearLine clearScreenDown cursorTo emitKeypressEvents moveCursor promises',
  require: 'cache main resolve',
  emitter: `eventNames getMaxListeners listenerCount listeners prependListener prependOnceListener
    rawListeners removeAllListeners setMaxListeners`,
  stream: 'destroy end on once pause read resume set(?:Default)?Encoding setTimeout (?:un)?(?:cork|pipe) write',
  request: 'complete headersDistinct rawHeaders trailers',
  response: `abort addTrailers appendHeader connection flushHeaders getHeader getHeaderNames getHeaders
    hasHeader removeHeader req setHeader setHeaders socket writeContinue writeEarlyHints`,
  server: 'closeAllConnections closeIdleConnections getConnections listening ref setTimeout unref',
  socket: 'address localAddress localPort remoteFamily remotePort setKeepAlive setNoDelay',
  interface: 'pause prompt question resume setPrompt write',
  stats: `atime atimeMs birthtime ctime ctimeMs ino isBlockDevice isCharacterDevice isFIFO isSocket
    isSymbolicLink mtime mtimeMs nlink`,
  Response: 'arrayBuffer blob body bodyUsed bytes clone formData redirected type',
  Headers: 'entries forEach getSetCookie has keys values',
  globalThis: `AbortController AbortSignal AggregateError ArrayBuffer AsyncDisposableStack Atomics Blob
    BroadcastChannel CloseEvent Crypto CryptoKey CustomEvent DOMException DataView DisposableStack ErrorEvent
    Event EventTarget File FinalizationRegistry FormData Headers Intl Iterator MessageChannel MessageEvent
    MessagePort Navigator Proxy QuotaExceededError Reflect Request Response SharedArrayBuffer Storage SubtleCrypto
    SuppressedError Symbol Temporal TextDecoder TextEncoder URL URLPattern URLSearchParams WeakMap WeakRef WeakSet
    WebAssembly WebSocket atob btoa crypto decodeURI encodeURI escape eval global isFinite localStorage navigator
    performance sessionStorage structuredClone unescape
    (?:Readable|Writable|Transform|Compression|Decompression)Stream
    (?:Big)?(?:Int|Uint|Float)[0-9]+(?:Clamped)?Array`,
};

export type BuiltIn = keyof typeof MISSING;

const patterns = new Map<BuiltIn, RegExp>();
const builtIns = new WeakMap<JsObject, readonly BuiltIn[]>();

function lacks(builtIn: BuiltIn, name: string): boolean {
  const pattern = patterns.get(builtIn) ?? new RegExp(`^(?:${MISSING[builtIn].replaceAll(/\s+/g, '|')})(?:Sync)?$`);
  patterns.set(builtIn, pattern);
  return pattern.test(name);
}

export function isBuiltIn(name: string): name is BuiltIn {
  return Object.hasOwn(MISSING, name);
}

/** Says which objects of Node this one stands for. Messages use the first name. */
export function markAs(object: JsObject, ...names: readonly BuiltIn[]): JsObject {
  builtIns.set(object, names);
  return object;
}

/** Call this when the realm has all its globals. */
export function markGlobals({ globals, prototypes }: Realm): void {
  for (const [name, value] of globals.properties) if (value instanceof JsObject && isBuiltIn(name)) markAs(value, name);
  for (const [type, prototype] of Object.entries(prototypes)) {
    const name = `${type}.prototype`;
    if (isBuiltIn(name)) markAs(prototype, name);
  }
}

/** For a property that was not found: its full name, if the real object or one of its prototypes has it. */
export function missingProperty(from: JsObject | undefined, name: string): string | undefined {
  for (let object = from; object !== undefined; object = object.prototype) {
    if (object.properties.has(name) || object.accessors?.has(name) === true) return undefined;
    const names = builtIns.get(object);
    if (names?.some((each) => lacks(each, name)) === true) return `${names[0]}.${name}`;
  }
  return undefined;
}

/** Call this before you throw a ReferenceError. Throws if Node has the global. */
export function checkMissingGlobal(name: string): void {
  if (lacks('globalThis', name)) throw new NotSimulated(name);
}
