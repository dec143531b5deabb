const SEQUENCE = 0x30;
/** The field `[3]` of OpenSSL's SSL_SESSION. */
const PEER_CERTIFICATE = 0xa3;

/** Finds the other side's certificate in the result of `getSession()`. Both are in DER. */
export function sessionCertificate(session: Buffer | null | undefined): Buffer | undefined {
  const fields = session ? contentOf(SEQUENCE, session) : undefined;
  return fields && contentOf(PEER_CERTIFICATE, fields);
}

/** The content of the first of consecutive DER elements that has this tag. */
function contentOf(tag: number, elements: Buffer): Buffer | undefined {
  for (let at = 0; at + 2 <= elements.length; ) {
    // Below 0x80, this byte is the length. Above, it gives the number of bytes of the length.
    const first = elements.readUInt8(at + 1);
    const start = at + 2 + Math.max(0, first - 0x80);
    const digits = elements.subarray(at + 2, start);
    const length = first < 0x80 ? first : digits.reduce((sum, digit) => sum * 256 + digit, 0);
    if (elements[at] === tag) return elements.subarray(start, start + length);
    at = start + length;
  }
  return undefined;
}
