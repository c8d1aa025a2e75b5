// The reasons for known differences from the recordings, by entry.

const AFTER_SCALE_APPLY = 'the apply to /scale before it succeeded here';
const CACHE_CONVERTS = 'the real server also converts its cached copy back before it deletes; the responses are equal';

export const EXPLAINED: Readonly<Record<string, string>> = {
  'status-scale/scale-apply': 'the real server answers 500 by accident; ours applies the Scale',
  'status-scale/scale-table': AFTER_SCALE_APPLY,
  'status-scale/managed-fields': AFTER_SCALE_APPLY,
  'status-scale/replicas-removed': AFTER_SCALE_APPLY,
  'status-scale/scale-wrong-kind': 'both reject the body with 400; the real message names a line of its own source',
  'object-errors/int64-too-big': 'numbers are doubles here, in which 2⁶³ is equal to the largest int64',
  'local-ones/table': 'in 1.34, the group resource.k8s.io gets its APIService with its first object',
  'answering/kubectl-get': 'the built-in kubectl sends other headers and no limit; a stock kubectl gives no difference',
  'conversion-fails/labels-delete-v2': CACHE_CONVERTS,
  'conversion-fails/invalid-delete-v2': CACHE_CONVERTS,
  'object-errors/protobuf': 'the real server panics and closes the connection; ours answers with an error',
};
