// Error messages for merged documents with wrong types, after an apply or a strategic merge patch. Upstream converts
// such documents by reflection instead of decoding them, and the converter has its own messages. Models
// fromUnstructured of apimachinery/pkg/runtime/converter.go.

const DECODER = /^json: cannot unmarshal (\w+)(?: (\S+))? into Go value of type (\S+)$/;
const INTEGER = /^u?int\d+$/;

/**
 * Derives the message from the one of a JSON decoder for the same value. Messages of types that decode themselves stay
 * unchanged.
 */
export function converterMessage(problem: string): string {
  const [, found = '', number = '', type = ''] = DECODER.exec(problem) ?? [];
  if (found === '') return problem;
  if (type.startsWith('map[')) return `cannot restore map from ${kindOf(found, number)}`;
  if (type.startsWith('[]')) return `cannot restore slice from ${kindOf(found, number)}`;
  if (INTEGER.test(type))
    return found === 'number' ? `cannot convert float64 to ${type}` : `unrecognized type: ${type}`;
  // Go would convert an integer to a character, so upstream's converter rejects it explicitly.
  if (type === 'string') return found === 'number' ? 'cannot convert int64 to string' : 'unrecognized type: string';
  if (type === 'bool' || type.startsWith('float')) return `unrecognized type: ${type}`;
  return `cannot restore struct from: ${kindOf(found, number)}`;
}

/** The name of Go's kind for a JSON type. */
function kindOf(found: string, number: string): string {
  if (found === 'object') return 'map';
  if (found === 'array') return 'slice';
  return found === 'number' ? (number.includes('.') ? 'float64' : 'int64') : found;
}
