/** Errors of HTTP/2. */

/** In frames (RFC 9113, section 7). */
export const NO_ERROR = 0;
export const PROTOCOL_ERROR = 1;
export const INTERNAL_ERROR = 2;
export const FRAME_SIZE_ERROR = 6;
export const REFUSED_STREAM = 7;
export const CANCEL = 8;
export const ENHANCE_YOUR_CALM = 11;

/** In results of Node's binding. They are those of nghttp2, which it is made of. */
export const ERR_PROTO = -505;
export const ERR_STREAM_ID_NOT_AVAILABLE = -509;
export const ERR_STREAM_CLOSED = -510;
export const ERR_START_STREAM_NOT_ALLOWED = -516;
export const ERR_FRAME_SIZE = -522;
export const ERR_PUSH_DISABLED = -528;
export const ERR_CANCEL = -535;
export const ERR_TOO_MANY_SETTINGS = -537;
export const ERR_BAD_CLIENT_MAGIC = -903;
