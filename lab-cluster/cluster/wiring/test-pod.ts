// Recognises the pod of `kubectl run --rm -i … -- wget web`. Its request is the user's action, although no session
// sends it.
const CLIENTS = /(?:^|\/)(?:wget|curl|nc|nslookup|dig|host)$/;
const SHELLS = /(?:^|\/)(?:ba|a|da)?sh$/;
/** A script that loops makes load, which is no single request. */
const LOOP = /^(?:while|until)$/;

export function isTestCommand(
  [program = '', flags = '', script = '']: readonly string[],
  { stdinOnce }: { readonly stdinOnce?: boolean },
): boolean {
  if (stdinOnce !== true) return false;
  const words = SHELLS.test(program) && /^-\w*c$/.test(flags) ? script.split(/[\s;&|()]+/) : [program];
  return words.some((word) => CLIENTS.test(word)) && !words.some((word) => LOOP.test(word));
}
