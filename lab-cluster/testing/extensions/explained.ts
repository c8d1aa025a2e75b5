// The reasons for known differences from the recordings, by entry.

export const EXPLAINED: Readonly<Record<string, string>> = {
  'object-errors/protobuf': 'the real server panics and closes the connection; ours answers with an error',
};
