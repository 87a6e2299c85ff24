/** The verdicts on Node's modules and their exports. `verdicts.ts` explains them. */
import type { NamesByVersion } from './verdicts.ts';

/** Modules that have the exports of another one. */
export const aliases: { readonly [module: string]: string } = {
  'assert/strict': 'assert',
  'inspector/promises': 'inspector',
  'path/posix': 'path',
  'path/win32': 'path',
  sys: 'util',
};

/** Modules that are one class of `stream`. Node 26 does not have them. */
export const streamClasses: { readonly [module: string]: string } = {
  _stream_duplex: 'Duplex',
  _stream_passthrough: 'PassThrough',
  _stream_readable: 'Readable',
  _stream_transform: 'Transform',
  _stream_writable: 'Writable',
};

/**
 * Loading one of these is refused, in a way that packages take for an older Node. The text says what to do
 * instead.
 */
export const refusedModules: { readonly [module: string]: string } = {
  ffi: 'Use a package without native code.',
  sqlite: 'Make the database a service of its own.',
};

export const modules: { readonly [module: string]: NamesByVersion } = {
  constants: { simulated: '*' },
  assert: {
    pure: `
      AssertionError CallTracker deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal
      fail ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok rejects strict
      strictEqual throws`,
    22: { pure: 'Assert partialDeepStrictEqual' },
  },
  async_hooks: {
    pure: 'asyncWrapProviders executionAsyncResource',
    simulated: 'AsyncLocalStorage AsyncResource createHook executionAsyncId triggerAsyncId',
  },
  buffer: {
    pure: `
      INSPECT_MAX_BYTES SlowBuffer atob btoa constants isAscii isUtf8 kMaxLength kStringMaxLength transcode`,
    simulated: 'Blob Buffer File resolveObjectURL',
    26: { pure: 'isLatin1' },
  },
  child_process: {
    simulated: 'ChildProcess _forkChild exec execFile execFileSync execSync fork spawn spawnSync',
  },
  cluster: {
    simulated: `
      SCHED_NONE SCHED_RR Worker _events _eventsCount _maxListeners disconnect fork isMaster isPrimary
      isWorker schedulingPolicy settings setupMaster setupPrimary workers worker _getServer _setupWorker`,
  },
  console: {
    simulated: `
      Console _ignoreErrors _stderr _stderrErrorHandler _stdout _stdoutErrorHandler _times assert clear
      count countReset debug dir dirxml error group groupCollapsed groupEnd info log table time timeEnd
      timeLog trace warn`,
    absent: 'context createTask profile profileEnd timeStamp',
  },
  crypto: {
    pure: `
      Certificate Cipher Cipheriv Decipher Decipheriv Hash Hmac KeyObject Verify X509Certificate
      checkPrimeSync constants createCipher createCipheriv createDecipher createDecipheriv createHash
      createHmac createPrivateKey createPublicKey createSecretKey createVerify fips getCipherInfo getCiphers
      getCurves getFips getHashes hash hkdfSync pbkdf2Sync privateDecrypt privateEncrypt publicDecrypt
      scryptSync timingSafeEqual`,
    simulated: `
      DiffieHellman DiffieHellmanGroup ECDH Sign checkPrime createDiffieHellman createDiffieHellmanGroup
      createECDH createSign diffieHellman generateKey generateKeyPair generateKeyPairSync generateKeySync
      generatePrime generatePrimeSync getDiffieHellman getRandomValues hkdf pbkdf2 pseudoRandomBytes
      publicEncrypt randomBytes randomFill randomFillSync randomInt randomUUID scrypt sign subtle verify
      webcrypto`,
    refused: 'secureHeapUsed setEngine setFips',
    absent: 'prng rng',
    24: {
      pure: 'argon2Sync createMac getMacs parsePKCS12',
      simulated: 'argon2 randomUUIDv7',
      refused: 'decapsulate encapsulate',
    },
  },
  dgram: { simulated: 'Socket _createSocketHandle createSocket' },
  diagnostics_channel: {
    pure: 'Channel',
    simulated: 'channel hasSubscribers subscribe tracingChannel unsubscribe',
    26: { simulated: 'boundedChannel', absent: 'BoundedChannel' },
  },
  dns: {
    simulated: `
      ADDRCONFIG ADDRGETNETWORKPARAMS ALL BADFAMILY BADFLAGS BADHINTS BADNAME BADQUERY BADRESP BADSTR
      CANCELLED CONNREFUSED DESTRUCTION EOF FILE FORMERR LOADIPHLPAPI NODATA NOMEM NONAME NOTFOUND NOTIMP
      NOTINITIALIZED REFUSED Resolver SERVFAIL TIMEOUT V4MAPPED getDefaultResultOrder getServers lookup
      lookupService promises resolve resolve4 resolve6 resolveAny resolveCaa resolveCname resolveMx
      resolveNaptr resolveNs resolvePtr resolveSoa resolveSrv resolveTxt reverse setDefaultResultOrder
      setServers`,
    22: { refused: 'resolveTlsa' },
  },
  'dns/promises': {
    simulated: `
      ADDRGETNETWORKPARAMS BADFAMILY BADFLAGS BADHINTS BADNAME BADQUERY BADRESP BADSTR CANCELLED CONNREFUSED
      DESTRUCTION EOF FILE FORMERR LOADIPHLPAPI NODATA NOMEM NONAME NOTFOUND NOTIMP NOTINITIALIZED REFUSED
      Resolver SERVFAIL TIMEOUT getDefaultResultOrder getServers lookup lookupService resolve resolve4
      resolve6 resolveAny resolveCaa resolveCname resolveMx resolveNaptr resolveNs resolvePtr resolveSoa
      resolveSrv resolveTxt reverse setDefaultResultOrder setServers`,
    22: { refused: 'resolveTlsa' },
  },
  domain: { refused: 'Domain _stack active create createDomain' },
  events: {
    pure: `
      EventEmitter EventEmitterAsyncResource addAbortListener captureRejectionSymbol captureRejections
      defaultMaxListeners errorMonitor getEventListeners getMaxListeners init kMaxEventTargetListeners
      kMaxEventTargetListenersWarned listenerCount on once setMaxListeners usingDomains`,
  },
  fs: {
    simulated: `
      Dir Dirent F_OK FileReadStream FileWriteStream R_OK ReadStream Stats W_OK WriteStream X_OK
      _toUnixTimestamp access accessSync appendFile appendFileSync chmod chmodSync chown chownSync close
      closeSync constants copyFile copyFileSync cp cpSync createReadStream createWriteStream exists
      existsSync fchmod fchmodSync fchown fchownSync fdatasync fdatasyncSync fstat fstatSync fsync fsyncSync
      ftruncate ftruncateSync futimes futimesSync lchmod lchmodSync lchown lchownSync link linkSync lstat
      lstatSync lutimes lutimesSync mkdir mkdirSync mkdtemp mkdtempSync open openAsBlob openSync opendir
      opendirSync promises read readFile readFileSync readSync readdir readdirSync readlink readlinkSync
      readv readvSync realpath realpathSync rename renameSync rm rmSync rmdir rmdirSync stat statSync statfs
      statfsSync symlink symlinkSync truncate truncateSync unlink unlinkSync unwatchFile utimes utimesSync
      watch watchFile write writeFile writeFileSync writeSync writev writevSync`,
    22: { simulated: 'glob globSync' },
    24: { simulated: 'Utf8Stream mkdtempDisposableSync' },
    26: { simulated: 'mkstemp mkstempSync openAsBlobSync' },
  },
  'fs/promises': {
    simulated: `
      access appendFile chmod chown constants copyFile cp lchmod lchown link lstat lutimes mkdir mkdtemp
      open opendir readFile readdir readlink realpath rename rm rmdir stat statfs symlink truncate unlink
      utimes watch writeFile`,
    22: { simulated: 'glob' },
    24: { simulated: 'mkdtempDisposable' },
    26: { simulated: 'mkstemp' },
  },
  http: {
    simulated: `
      Agent ClientRequest IncomingMessage METHODS OutgoingMessage STATUS_CODES Server ServerResponse
      _connectionListener createServer get globalAgent maxHeaderSize request setMaxIdleHTTPParsers
      validateHeaderName validateHeaderValue`,
    22: { simulated: 'CloseEvent MessageEvent WebSocket' },
    24: { pure: 'isValidHeaderName isValidHeaderValue', refused: 'setGlobalProxyFromEnv' },
    26: { pure: 'websocketMask websocketUnmask' },
  },
  http2: {
    simulated: `
      Http2ServerRequest Http2ServerResponse connect constants createSecureServer createServer
      getDefaultSettings getPackedSettings getUnpackedSettings performServerHandshake sensitiveHeaders`,
  },
  https: { simulated: 'Agent Server createServer get globalAgent request' },
  inspector: {
    simulated: 'Session close url',
    refused: 'Network console open waitForDebugger',
    22: { refused: 'NetworkResources' },
    24: { refused: 'DOMStorage' },
  },
  module: {
    simulated: `
      Module SourceMap _cache _debug _extensions _findPath _initPaths _load _nodeModulePaths _pathCache
      _preloadModules _resolveFilename _resolveLookupPaths builtinModules createRequire findSourceMap
      globalPaths isBuiltin register syncBuiltinESMExports wrap wrapper`,
    absent: '_readPackage _stat runMain',
    22: {
      simulated: `
        constants enableCompileCache flushCompileCache getCompileCacheDir getSourceMapsSupport
        setSourceMapsSupport`,
      absent: 'findPackageJSON registerHooks stripTypeScriptTypes',
    },
  },
  net: {
    simulated: `
      BlockList Server Socket SocketAddress Stream _createServerHandle _normalizeArgs
      _setSimultaneousAccepts connect createConnection createServer getDefaultAutoSelectFamily
      getDefaultAutoSelectFamilyAttemptTimeout isIP isIPv4 isIPv6 setDefaultAutoSelectFamily
      setDefaultAutoSelectFamilyAttemptTimeout`,
    24: { refused: 'BoundSocket', absent: '_TransferredBoundSocket' },
  },
  os: {
    simulated: `
      EOL arch availableParallelism constants cpus devNull endianness freemem getPriority homedir hostname
      loadavg machine networkInterfaces platform release setPriority tmpdir totalmem type uptime userInfo
      version`,
  },
  path: {
    pure: `
      _makeLong basename delimiter dirname extname format isAbsolute join matchesGlob normalize parse posix
      relative resolve sep toNamespacedPath win32`,
  },
  perf_hooks: {
    pure: 'PerformanceResourceTiming constants',
    simulated: `
      Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver
      PerformanceObserverEntryList createHistogram monitorEventLoopDelay performance`,
    24: {
      simulated: 'eventLoopUtilization importHistogram timerify',
      refused: 'createSlidingWindowHistogram',
    },
  },
  process: {
    simulated: `
      _events _eventsCount _exiting _getActiveHandles _getActiveRequests _maxListeners abort
      allowedNodeEnvironmentFlags arch argv argv0 availableMemory binding chdir config constrainedMemory
      cpuUsage cwd dlopen emitWarning env execArgv execPath exit exitCode features getActiveResourcesInfo
      getBuiltinModule getegid geteuid getgid getuid hasUncaughtExceptionCaptureCallback hrtime kill
      loadEnvFile mainModule memoryUsage nextTick pid platform ppid reallyExit release report resourceUsage
      setSourceMapsEnabled setUncaughtExceptionCaptureCallback stderr stdin stdout title umask uptime
      version versions`,
    absent: `
      _debugEnd _debugProcess _eval noProcessWarnings _fatalException _kill _linkedBinding _preload_modules _rawDebug
      _startProfilerIdleNotifier _stopProfilerIdleNotifier _tickCallback assert debugPort domain getgroups
      initgroups moduleLoadList openStdin setegid seteuid setgid setgroups setuid sourceMapsEnabled`,
    22: { simulated: 'ref threadCpuUsage unref', refused: 'execve', absent: 'finalization' },
    26: { absent: 'addUncaughtExceptionCaptureCallback' },
  },
  punycode: { pure: 'decode encode toASCII toUnicode ucs2 version' },
  querystring: { pure: 'decode encode escape parse stringify unescape unescapeBuffer' },
  readline: {
    simulated: `
      Interface clearLine clearScreenDown createInterface cursorTo emitKeypressEvents moveCursor promises`,
  },
  'readline/promises': { simulated: 'Interface Readline createInterface' },
  repl: {
    refused: `
      REPLServer REPL_MODE_SLOPPY REPL_MODE_STRICT Recoverable _builtinLibs builtinModules isValidSyntax
      start writer`,
  },
  sea: {
    simulated: 'isSea',
    refused: 'getAsset getAssetAsBlob getRawAsset',
    22: { refused: 'getAssetKeys' },
  },
  stream: {
    pure: `
      Duplex PassThrough Readable Stream Transform Writable _isArrayBufferView _isUint8Array
      _uint8ArrayToBuffer addAbortSignal compose destroy duplexPair finished getDefaultHighWaterMark
      isDestroyed isDisturbed isErrored isReadable isWritable pipeline promises setDefaultHighWaterMark`,
  },
  'stream/consumers': { pure: 'arrayBuffer blob buffer json text', 24: { pure: 'bytes' } },
  'stream/promises': { pure: 'finished pipeline' },
  'stream/web': {
    pure: `
      ByteLengthQueuingStrategy CountQueuingStrategy ReadableByteStreamController ReadableStream
      ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableStreamDefaultController
      ReadableStreamDefaultReader TextDecoderStream TextEncoderStream TransformStream
      TransformStreamDefaultController WritableStream WritableStreamDefaultController
      WritableStreamDefaultWriter`,
    simulated: 'CompressionStream DecompressionStream',
    24: { pure: 'ReadableStreamTee' },
  },
  string_decoder: { pure: 'StringDecoder' },
  test: {
    refused: 'after afterEach before beforeEach describe it mock only run skip suite test todo',
    22: { refused: 'assert snapshot' },
    24: { refused: 'expectFailure getTestContext' },
  },
  'test/reporters': { refused: 'dot junit lcov spec tap' },
  timers: {
    simulated: `
      _unrefActive active clearImmediate clearInterval clearTimeout enroll promises setImmediate setInterval
      setTimeout unenroll`,
  },
  'timers/promises': { simulated: 'scheduler setImmediate setInterval setTimeout' },
  tls: {
    simulated: `
      CLIENT_RENEG_LIMIT CLIENT_RENEG_WINDOW DEFAULT_CIPHERS DEFAULT_ECDH_CURVE DEFAULT_MAX_VERSION
      DEFAULT_MIN_VERSION SecureContext Server TLSSocket checkServerIdentity connect convertALPNProtocols
      createSecureContext createSecurePair createServer getCiphers rootCertificates`,
    22: { refused: 'getCACertificates setDefaultCACertificates' },
    24: { refused: 'getCertificateCompressionAlgorithms' },
  },
  trace_events: { refused: 'createTracing getEnabledCategories' },
  tty: { simulated: 'ReadStream WriteStream isatty' },
  url: {
    pure: `
      URL URLSearchParams Url domainToASCII domainToUnicode format parse resolve resolveObject
      urlToHttpOptions`,
    simulated: 'fileURLToPath pathToFileURL',
    22: { pure: 'fileURLToPathBuffer' },
    24: { pure: 'URLPattern' },
  },
  util: {
    pure: `
      MIMEParams MIMEType TextDecoder TextEncoder _errnoException _exceptionWithHostPort _extend aborted
      callbackify format formatWithOptions inherits inspect isArray isBoolean isBuffer isDate
      isDeepStrictEqual isError isFunction isNull isNullOrUndefined isNumber isObject isPrimitive isRegExp
      isString isSymbol isUndefined parseArgs parseEnv promisify stripVTControlCharacters styleText
      toUSVString transferableAbortController transferableAbortSignal types`,
    simulated: 'debug debuglog deprecate getSystemErrorMap getSystemErrorName log',
    22: {
      pure: 'diff getCallSites getSystemErrorMessage',
      refused: 'setTraceSigInt',
      absent: 'getCallSite',
    },
    24: {
      pure: 'convertProcessSignalToExitCode isPartialDeepStrictEqual markPromiseAsHandled',
      simulated: 'debounce throttle',
    },
  },
  'util/types': {
    pure: `
      isAnyArrayBuffer isArgumentsObject isArrayBuffer isArrayBufferView isAsyncFunction isBigInt64Array
      isBigIntObject isBigUint64Array isBooleanObject isBoxedPrimitive isCryptoKey isDataView isDate
      isExternal isFloat32Array isFloat64Array isGeneratorFunction isGeneratorObject isInt16Array
      isInt32Array isInt8Array isKeyObject isMap isMapIterator isModuleNamespaceObject isNativeError
      isNumberObject isPromise isProxy isRegExp isSet isSetIterator isSharedArrayBuffer isStringObject
      isSymbolObject isTypedArray isUint16Array isUint32Array isUint8Array isUint8ClampedArray isWeakMap
      isWeakSet`,
    22: { pure: 'isFloat16Array' },
  },
  v8: {
    pure: 'deserialize serialize',
    simulated: 'getHeapSpaceStatistics getHeapStatistics startupSnapshot',
    refused: `
      DefaultDeserializer DefaultSerializer Deserializer GCProfiler Serializer cachedDataVersionTag
      getHeapCodeStatistics getHeapSnapshot promiseHooks queryObjects setFlagsFromString
      setHeapSnapshotNearHeapLimit stopCoverage takeCoverage writeHeapSnapshot`,
    22: { refused: 'getCppHeapStatistics isStringOneByteRepresentation' },
    24: { refused: 'startCpuProfile' },
    26: { refused: 'setHeapProfileNearHeapLimit startHeapProfile' },
  },
  vm: {
    pure: 'constants isContext',
    simulated: `
      Script compileFunction createContext createScript runInContext runInNewContext runInThisContext`,
    refused: 'measureMemory',
  },
  wasi: { refused: 'WASI' },
  worker_threads: {
    simulated: `
      BroadcastChannel MessageChannel MessagePort SHARE_ENV Worker getEnvironmentData isMainThread
      markAsUntransferable parentPort receiveMessageOnPort resourceLimits setEnvironmentData threadId
      workerData`,
    refused: 'moveMessagePortToContext',
    absent: 'postMessageToThread',
    22: { simulated: 'isInternalThread isMarkedAsUntransferable markAsUncloneable threadName' },
    24: { refused: 'locks' },
  },
  zlib: {
    pure: 'codes constants crc32',
    simulated: `
      BrotliCompress BrotliDecompress DEFLATE DEFLATERAW Deflate DeflateRaw GUNZIP GZIP Gunzip Gzip INFLATE
      INFLATERAW Inflate InflateRaw UNZIP Unzip ZLIB_VERNUM Z_* brotliCompress brotliCompressSync
      brotliDecompress brotliDecompressSync createBrotliCompress createBrotliDecompress createDeflate
      createDeflateRaw createGunzip createGzip createInflate createInflateRaw createUnzip deflate deflateRaw
      deflateRawSync deflateSync gunzip gunzipSync gzip gzipSync inflate inflateRaw inflateRawSync
      inflateSync unzip unzipSync`,
    22: {
      simulated: `
        ZSTD_* ZstdCompress ZstdDecompress createZstdCompress createZstdDecompress zstdCompress
        zstdCompressSync zstdDecompress zstdDecompressSync`,
    },
    26: {
      pure: 'crc32c',
      refused: `
        ZipBuffer ZipEntry ZipFile createZipArchive createZipArchiveSync getMaxZipContentSize
        setMaxZipContentSize zipFiles`,
    },
  },
  _http_agent: { simulated: 'Agent globalAgent', 22: { simulated: 'hasPendingRead' } },
  _http_client: { simulated: 'ClientRequest' },
  _http_common: {
    simulated: `
      CRLF HTTPParser _checkInvalidHeaderChar _checkIsHttpToken chunkExpression continueExpression
      freeParser isLenient kIncomingMessage methods parsers prepareError`,
    22: { simulated: 'kSkipPendingData' },
    24: { simulated: 'calculateLenientFlags' },
  },
  _http_incoming: {
    simulated: 'IncomingMessage readStart readStop',
    24: { simulated: 'asciiEqualIgnoreCase getRawHeader kDetachAbortSignal kHeadersCount' },
  },
  _http_outgoing: {
    simulated: `
      OutgoingMessage kHighWaterMark kUniqueHeaders parseUniqueHeadersOption validateHeaderName
      validateHeaderValue`,
    24: { simulated: 'isValidHeaderName isValidHeaderValue' },
  },
  _http_server: {
    simulated: `
      STATUS_CODES Server ServerResponse _connectionListener httpServerPreClose kConnectionsCheckingInterval
      kServerResponse setupConnectionsTracking storeHTTPOptions`,
  },
  _tls_common: { simulated: 'SecureContext createSecureContext translatePeerCertificate' },
  _tls_wrap: { simulated: 'Server TLSSocket connect createServer' },
  _stream_wrap: { refused: 'StreamWrap' },
};
