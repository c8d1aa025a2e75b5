// Errors quote input that could not be read. No list of Secrets has its values, so they are found by their place in the
// message.

/** Where parsers and schemas quote a value. Such a file gives no objects, so any value may be that of a Secret. */
const UNREAD_VALUE =
  /(?<=unknown anchor ')[^']+|(?<=cannot (?:unmarshal|decode) !!\w+ `)[^`]+|(?<=invalid map key: ).*[}\]]|(?<=')[^']+(?=' does not match pattern)|(?<=valueUnstructured\{Value:)[^}]+/g;
/** An object or a map, which may go on in the next line. */
const MANIFEST = /(?:\{|map\[)(?:.*[}\]]|.*)/;
/** Without `--`, kubectl takes the `-pPASSWORD` of another program for its own flags. */
const JOINED_VALUE = /(?<=unknown shorthand flag: '.' in -.).+/;
const LOGIN_OR_QUERY = /(?<=\/\/)[^/]*@|\?.*/g;

export function withoutUnreadValues(message: string): string {
  return message.replace(UNREAD_VALUE, '***');
}

/** The first line of a client's error, as an action keeps it in session files, links and hand-ins. */
export function savedError(output: string): string {
  const [line = ''] = output.replace(/^error: /, '').split('\n');
  const plain = [MANIFEST, UNREAD_VALUE, JOINED_VALUE].reduce((rest, pattern) => rest.replace(pattern, '…'), line);
  return plain.replace(/https?:\/\/[^\s"]+/g, (url) => url.replace(LOGIN_OR_QUERY, ''));
}
