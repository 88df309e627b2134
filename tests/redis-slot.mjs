/** A key's slot, from the Redis Cluster specification, so that the engine does not check itself. */
export function slotOf(name) {
  let crc = 0;
  for (const byte of Buffer.from(/\{([^}]+)\}/.exec(name)?.[1] ?? name)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1) & 0xffff;
  }
  return crc % 16_384;
}
