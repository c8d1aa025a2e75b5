// The error of a codec for bytes that break its protocol. The connection is then closed.

export class ProtocolError extends Error {}
