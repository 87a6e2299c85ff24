/** Options of ioredis. Without `socketTimeout`, it would keep a connection that has fallen silent. */
export const limits = { connectTimeout: 2_000, commandTimeout: 3_000, socketTimeout: 3_000 };
