/**
 * The functions and getters of the objects that all programs of a thread share: classes of the language, and
 * those of Node that need no operating system. Programs have those of the running Node, whatever version they
 * see. Numbers and texts need no verdict.
 *
 * A path begins at a global, at a module, or at a prototype that has no name (`hide.ts`). After its colon
 * come the names.
 */

/** Pure, or simulated by `real-globals.ts`. */
export const allowedMembers = `
AbortController.prototype: abort signal
AbortSignal: abort any timeout
AbortSignal.prototype: aborted onabort reason throwIfAborted
Array: from fromAsync isArray of
Array.prototype: at concat copyWithin entries every fill filter find findIndex findLast findLastIndex flat
  flatMap forEach includes indexOf join keys lastIndexOf map pop push reduce reduceRight reverse shift slice
  some sort splice toLocaleString toReversed toSorted toSpliced toString unshift values with
ArrayBuffer: isView
ArrayBuffer.prototype: byteLength detached maxByteLength resizable resize slice transfer
  transferToFixedLength
AsyncDisposableStack.prototype: adopt defer disposeAsync disposed move use
Atomics: add and compareExchange exchange isLockFree load notify or pause store sub wait waitAsync xor
BigInt: asIntN asUintN
BigInt.prototype: toLocaleString toString valueOf
BigInt64Array.__proto__: from of
BigInt64Array.prototype.__proto__: at buffer byteLength byteOffset copyWithin entries every fill filter find
  findIndex findLast findLastIndex forEach includes indexOf join keys lastIndexOf length map reduce
  reduceRight reverse set slice some sort subarray toLocaleString toReversed toSorted toString values with
Blob.prototype: arrayBuffer bytes size slice stream text textStream type
Boolean.prototype: toString valueOf
Buffer: alloc allocUnsafe allocUnsafeSlow byteLength compare concat copyBytesFrom from isBuffer isEncoding of
  stringLength
Buffer.prototype: asciiSlice asciiWrite base64Slice base64Write base64urlSlice base64urlWrite compare copy
  equals fill hexSlice hexWrite includes indexOf inspect lastIndexOf latin1Slice latin1Write offset parent
  readBigInt64BE readBigInt64LE readBigUInt64BE readBigUInt64LE readBigUint64BE readBigUint64LE readDoubleBE
  readDoubleLE readFloatBE readFloatLE readInt16BE readInt16LE readInt32BE readInt32LE readInt8 readIntBE
  readIntLE readUInt16BE readUInt16LE readUInt32BE readUInt32LE readUInt8 readUIntBE readUIntLE readUint16BE
  readUint16LE readUint32BE readUint32LE readUint8 readUintBE readUintLE slice subarray swap16 swap32 swap64
  toJSON toLocaleString toString ucs2Slice ucs2Write utf8Slice utf8Write write writeBigInt64BE
  writeBigInt64LE writeBigUInt64BE writeBigUInt64LE writeBigUint64BE writeBigUint64LE writeDoubleBE
  writeDoubleLE writeFloatBE writeFloatLE writeInt16BE writeInt16LE writeInt32BE writeInt32LE writeInt8
  writeIntBE writeIntLE writeUInt16BE writeUInt16LE writeUInt32BE writeUInt32LE writeUInt8 writeUIntBE
  writeUIntLE writeUint16BE writeUint16LE writeUint32BE writeUint32LE writeUint8 writeUintBE writeUintLE
ByteLengthQueuingStrategy.prototype: highWaterMark size
CloseEvent.prototype: code reason wasClean
CompressionStream.prototype: readable writable
CountQueuingStrategy.prototype: highWaterMark size
Crypto.prototype: getRandomValues randomUUID subtle
CryptoKey.prototype: algorithm extractable type usages
CustomEvent.prototype: detail
DOMException.prototype: code message name
DataView.prototype: buffer byteLength byteOffset getBigInt64 getBigUint64 getFloat16 getFloat32 getFloat64
  getInt16 getInt32 getInt8 getUint16 getUint32 getUint8 setBigInt64 setBigUint64 setFloat16 setFloat32
  setFloat64 setInt16 setInt32 setInt8 setUint16 setUint32 setUint8
Date: UTC now parse
Date.prototype: getDate getDay getFullYear getHours getMilliseconds getMinutes getMonth getSeconds getTime
  getTimezoneOffset getUTCDate getUTCDay getUTCFullYear getUTCHours getUTCMilliseconds getUTCMinutes
  getUTCMonth getUTCSeconds getYear setDate setFullYear setHours setMilliseconds setMinutes setMonth
  setSeconds setTime setUTCDate setUTCFullYear setUTCHours setUTCMilliseconds setUTCMinutes setUTCMonth
  setUTCSeconds setYear toDateString toGMTString toISOString toJSON toLocaleDateString toLocaleString
  toLocaleTimeString toString toTemporalInstant toTimeString toUTCString valueOf
DecompressionStream.prototype: readable writable
DisposableStack.prototype: adopt defer dispose disposed move use
Error: captureStackTrace isError prepareStackTrace
Error.prototype: toString
ErrorEvent.prototype: colno error filename lineno message
Event.prototype: bubbles cancelBubble cancelable composed composedPath currentTarget defaultPrevented
  eventPhase initEvent isTrusted preventDefault returnValue srcElement stopImmediatePropagation
  stopPropagation target timeStamp type
EventTarget.prototype: addEventListener dispatchEvent removeEventListener
File.prototype: lastModified name
FormData.prototype: append delete entries forEach get getAll has keys set values
Function.prototype: apply bind call toString
Headers.prototype: append delete entries forEach get getSetCookie has keys set values
Intl: Collator DateTimeFormat DisplayNames DurationFormat ListFormat Locale NumberFormat PluralRules
  RelativeTimeFormat Segmenter getCanonicalLocales supportedValuesOf
Intl.Collator: supportedLocalesOf
Intl.Collator.prototype: compare resolvedOptions
Intl.DateTimeFormat: supportedLocalesOf
Intl.DateTimeFormat.prototype: format formatRange formatRangeToParts formatToParts resolvedOptions
Intl.DisplayNames: supportedLocalesOf
Intl.DisplayNames.prototype: of resolvedOptions
Intl.DurationFormat: supportedLocalesOf
Intl.DurationFormat.prototype: format formatToParts resolvedOptions
Intl.ListFormat: supportedLocalesOf
Intl.ListFormat.prototype: format formatToParts resolvedOptions
Intl.Locale.prototype: baseName calendar calendars caseFirst collation collations firstDayOfWeek getCalendars
  getCollations getHourCycles getNumberingSystems getTextInfo getTimeZones getWeekInfo hourCycle hourCycles
  language maximize minimize numberingSystem numberingSystems numeric region script textInfo timeZones
  toString weekInfo
Intl.NumberFormat: supportedLocalesOf
Intl.NumberFormat.prototype: format formatRange formatRangeToParts formatToParts resolvedOptions
Intl.PluralRules: supportedLocalesOf
Intl.PluralRules.prototype: resolvedOptions select selectRange
Intl.RelativeTimeFormat: supportedLocalesOf
Intl.RelativeTimeFormat.prototype: format formatToParts resolvedOptions
Intl.Segmenter: supportedLocalesOf
Intl.Segmenter.prototype: resolvedOptions segment
Iterator: concat from
Iterator.prototype: drop every filter find flatMap forEach map reduce some take toArray
JSON: isRawJSON parse rawJSON stringify
Map: groupBy
Map.prototype: clear delete entries forEach get getOrInsert getOrInsertComputed has keys set size values
Math: abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor fround
  hypot imul log log10 log1p log2 max min pow random round sign sin sinh sqrt tan tanh trunc
MessageEvent.prototype: data initMessageEvent lastEventId origin ports source
Number: isFinite isInteger isNaN isSafeInteger parseFloat parseInt
Number.prototype: toExponential toFixed toLocaleString toPrecision toString valueOf
Object: assign create defineProperties defineProperty entries freeze fromEntries getOwnPropertyDescriptor
  getOwnPropertyDescriptors getOwnPropertyNames getOwnPropertySymbols getPrototypeOf groupBy hasOwn is
  isExtensible isFrozen isSealed keys preventExtensions seal setPrototypeOf values
Object.prototype: __defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__ __proto__
  hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf
PerformanceEntry.prototype: duration entryType name startTime toJSON
PerformanceResourceTiming.prototype: connectEnd connectStart contentEncoding contentType decodedBodySize
  deliveryType domainLookupEnd domainLookupStart duration encodedBodySize fetchStart
  finalResponseHeadersStart firstInterimResponseStart initiatorType name nextHopProtocol redirectEnd
  redirectStart renderBlockingStatus requestStart responseEnd responseStart responseStatus
  secureConnectionStart startTime toJSON transferSize workerStart
Promise: all allSettled any race reject resolve try withResolvers
Promise.prototype: catch finally then
Proxy: revocable
QuotaExceededError.prototype: quota requested
ReadableByteStreamController.prototype: byobRequest close desiredSize enqueue error
ReadableStream: from
ReadableStream.prototype: cancel getReader locked pipeThrough pipeTo tee values
ReadableStreamBYOBReader.prototype: cancel closed read releaseLock
ReadableStreamBYOBRequest.prototype: respond respondWithNewView view
ReadableStreamDefaultController.prototype: close desiredSize enqueue error
ReadableStreamDefaultReader.prototype: cancel closed read releaseLock
Reflect: apply construct defineProperty deleteProperty get getOwnPropertyDescriptor getPrototypeOf has
  isExtensible ownKeys preventExtensions set setPrototypeOf
RegExp: $& $' $+ $1 $2 $3 $4 $5 $6 $7 $8 $9 $_ $\` escape input lastMatch lastParen leftContext rightContext
RegExp.prototype: compile dotAll exec flags global hasIndices ignoreCase multiline source sticky test
  toString unicode unicodeSets
Request.prototype: arrayBuffer blob body bodyUsed bytes cache clone credentials destination duplex formData
  headers integrity isHistoryNavigation isReloadNavigation json keepalive method mode redirect referrer
  referrerPolicy signal text textStream url
Response: error json redirect
Response.prototype: arrayBuffer blob body bodyUsed bytes clone formData headers json ok redirected status
  statusText text textStream type url
Set.prototype: add clear delete difference entries forEach has intersection isDisjointFrom isSubsetOf
  isSupersetOf keys size symmetricDifference union values
SharedArrayBuffer.prototype: byteLength grow growable maxByteLength slice
String: fromCharCode fromCodePoint raw
String.prototype: anchor at big blink bold charAt charCodeAt codePointAt concat endsWith fixed fontcolor
  fontsize includes indexOf isWellFormed italics lastIndexOf link localeCompare match matchAll normalize
  padEnd padStart repeat replace replaceAll search slice small split startsWith strike sub substr substring
  sup toLocaleLowerCase toLocaleUpperCase toLowerCase toString toUpperCase toWellFormed trim trimEnd trimLeft
  trimRight trimStart valueOf
SubtleCrypto: supports
SubtleCrypto.prototype: decrypt deriveBits deriveKey digest encrypt exportKey generateKey importKey sign
  unwrapKey verify wrapKey
Symbol: for keyFor
Symbol.prototype: description toString valueOf
Temporal: Duration Instant Now PlainDate PlainDateTime PlainMonthDay PlainTime PlainYearMonth ZonedDateTime
Temporal.Duration: compare from
Temporal.Duration.prototype: abs add blank days hours microseconds milliseconds minutes months nanoseconds
  negated round seconds sign subtract toJSON toLocaleString toString total valueOf weeks with years
Temporal.Instant: compare from fromEpochMilliseconds fromEpochNanoseconds
Temporal.Instant.prototype: add epochMilliseconds epochNanoseconds equals round since subtract toJSON
  toLocaleString toString toZonedDateTimeISO until valueOf
Temporal.Now: instant plainDateISO plainDateTimeISO plainTimeISO timeZoneId zonedDateTimeISO
Temporal.PlainDate: compare from
Temporal.PlainDate.prototype: add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear equals
  era eraYear inLeapYear month monthCode monthsInYear since subtract toJSON toLocaleString toPlainDateTime
  toPlainMonthDay toPlainYearMonth toString toZonedDateTime until valueOf weekOfYear with withCalendar year
  yearOfWeek
Temporal.PlainDateTime: compare from
Temporal.PlainDateTime.prototype: add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear
  equals era eraYear hour inLeapYear microsecond millisecond minute month monthCode monthsInYear nanosecond
  round second since subtract toJSON toLocaleString toPlainDate toPlainTime toString toZonedDateTime until
  valueOf weekOfYear with withCalendar withPlainTime year yearOfWeek
Temporal.PlainMonthDay: from
Temporal.PlainMonthDay.prototype: calendarId day equals monthCode toJSON toLocaleString toPlainDate toString
  valueOf with
Temporal.PlainTime: compare from
Temporal.PlainTime.prototype: add equals hour microsecond millisecond minute nanosecond round second since
  subtract toJSON toLocaleString toString until valueOf with
Temporal.PlainYearMonth: compare from
Temporal.PlainYearMonth.prototype: add calendarId daysInMonth daysInYear equals era eraYear inLeapYear month
  monthCode monthsInYear since subtract toJSON toLocaleString toPlainDate toString until valueOf with year
Temporal.ZonedDateTime: compare from
Temporal.ZonedDateTime.prototype: add calendarId day dayOfWeek dayOfYear daysInMonth daysInWeek daysInYear
  epochMilliseconds epochNanoseconds equals era eraYear getTimeZoneTransition hour hoursInDay inLeapYear
  microsecond millisecond minute month monthCode monthsInYear nanosecond offset offsetNanoseconds round
  second since startOfDay subtract timeZoneId toInstant toJSON toLocaleString toPlainDate toPlainDateTime
  toPlainTime toString until valueOf weekOfYear with withCalendar withPlainTime withTimeZone year yearOfWeek
TextDecoder.prototype: decode encoding fatal ignoreBOM
TextDecoderStream.prototype: encoding fatal ignoreBOM readable writable
TextEncoder.prototype: encode encodeInto encoding
TextEncoderStream.prototype: encoding readable writable
TransformStream.prototype: readable writable
TransformStreamDefaultController.prototype: desiredSize enqueue error terminate
URL: canParse createObjectURL parse revokeObjectURL
URL.prototype: hash host hostname href origin password pathname port protocol search searchParams toJSON
  toString username
URLPattern.prototype: exec hasRegExpGroups hash hostname password pathname port protocol search test username
URLSearchParams.prototype: append delete entries forEach get getAll has keys set size sort toString values
Uint8Array: fromBase64 fromHex
Uint8Array.prototype: setFromBase64 setFromHex toBase64 toHex
WeakMap.prototype: delete get getOrInsert getOrInsertComputed has set
WeakSet.prototype: add delete has
WebAssembly: CompileError Exception Global Instance JSTag LinkError Memory Module RuntimeError SuspendError
  Suspending Table Tag compile compileStreaming instantiate instantiateStreaming promising validate
WebAssembly.Exception.prototype: getArg is stack
WebAssembly.Global.prototype: value valueOf
WebAssembly.Instance.prototype: exports
WebAssembly.Memory.prototype: buffer grow toFixedLengthBuffer toResizableBuffer
WebAssembly.Module: customSections exports imports
WebAssembly.Table.prototype: get grow length set
WritableStream.prototype: abort close getWriter locked
WritableStreamDefaultController.prototype: error signal
WritableStreamDefaultWriter.prototype: abort close closed desiredSize ready releaseLock write
%arrayIterator%: next
%asyncGenerator%: next return throw
%generator%: next return throw
%histogram%: add record recordCorrected recordDelta subtract
%histogram%.__proto__: burnRate ccdf cdf cliffsD cohensD count countAt countBigInt diff ewmaErrorRate
  ewmaMean ewmaStddev exceeds exceedsBigInt export ksTest kurtosis linearBuckets logBuckets mannWhitneyTest
  max maxBigInt mean meanCI min minBigInt percentile percentileBigInt percentileCI percentiles percentilesAt
  percentilesBigInt qrde reset resetCount skewness snapshot stddev toJSON welchTest
%mapIterator%: next
node:assert.Assert.prototype: deepEqual deepStrictEqual doesNotMatch doesNotReject doesNotThrow equal fail
  ifError match notDeepEqual notDeepStrictEqual notEqual notStrictEqual ok partialDeepStrictEqual rejects
  strictEqual throws
node:assert.AssertionError.prototype: toString
node:assert.CallTracker.prototype: calls getCalls report reset verify
node:async_hooks.AsyncLocalStorage: bind snapshot
node:async_hooks.AsyncLocalStorage.prototype: _enable _propagate disable enterWith exit getStore name run
  withScope
node:async_hooks.AsyncResource: bind
node:async_hooks.AsyncResource.prototype: asyncId bind emitDestroy runInAsyncScope triggerAsyncId
node:crypto.Certificate: exportChallenge exportPublicKey verifySpkac
node:crypto.Certificate.prototype: exportChallenge exportPublicKey verifySpkac
node:crypto.Cipher.prototype: _flush _transform final getAuthTag setAAD setAutoPadding update
node:crypto.Cipher.prototype.__proto__: _readableState _writableState
node:crypto.Cipheriv.prototype: _flush _transform final getAuthTag setAAD setAutoPadding update
node:crypto.Cipheriv.prototype.__proto__: _readableState _writableState
node:crypto.Decipher.prototype: _flush _transform final setAAD setAuthTag setAutoPadding update
node:crypto.Decipheriv.prototype: _flush _transform final setAAD setAuthTag setAutoPadding update
node:crypto.DiffieHellman.prototype: computeSecret generateKeys getGenerator getPrime getPrivateKey
  getPublicKey setPrivateKey setPublicKey
node:crypto.DiffieHellmanGroup.prototype: computeSecret generateKeys getGenerator getPrime getPrivateKey
  getPublicKey
node:crypto.ECDH: convertKey
node:crypto.ECDH.prototype: computeSecret generateKeys getPrivateKey getPublicKey setPrivateKey setPublicKey
node:crypto.Hash.prototype: _flush _transform copy digest update
node:crypto.Hmac.prototype: _flush _transform digest update
node:crypto.KeyObject: from
node:crypto.KeyObject.prototype: equals toCryptoKey type
node:crypto.Sign.prototype: _write sign update
node:crypto.Verify.prototype: _write update verify
node:crypto.X509Certificate.prototype: ca checkEmail checkHost checkIP checkIssued checkPrivateKey extensions
  fingerprint fingerprint256 fingerprint512 infoAccess issuer issuerCertificate issuerName keyUsage publicKey
  raw serialNumber signature signatureAlgorithm signatureAlgorithmOid subject subjectAltName subjectName tbs
  toJSON toLegacyObject toString validFrom validFromDate validTo validToDate verify version
node:crypto.constants: defaultCipherList
node:diagnostics_channel.Channel.prototype: bindStore hasSubscribers publish runStores subscribe unbindStore
  unsubscribe withStoreScope
node:events.EventEmitterAsyncResource.prototype: asyncId asyncResource emit emitDestroy triggerAsyncId
node:events.prototype: addListener emit eventNames getMaxListeners listenerCount listeners off on once
  prependListener prependOnceListener rawListeners removeAllListeners removeListener setMaxListeners
node:stream.Duplex: from fromWeb toWeb
node:stream.Duplex.prototype: _write cork destroy destroyed end setDefaultEncoding uncork writable
  writableBuffer writableCorked writableEnded writableFinished writableHighWaterMark writableLength
  writableNeedDrain writableObjectMode write
node:stream.PassThrough.prototype: _transform
node:stream.Readable: ReadableState _fromList from fromWeb toWeb wrap
node:stream.Readable.ReadableState.prototype: autoDestroy closeEmitted closed constructed dataEmitted decoder
  defaultEncoding destroyed emitClose emittedReadable encoding endEmitted ended errorEmitted errored flowing
  multiAwaitDrain needReadable objectMode paused pipesCount readableListening reading readingMore
  resumeScheduled sync
node:stream.Readable.prototype: _destroy _read _undestroy addListener asIndexedPairs closed compose destroy
  destroyed drop errored every filter find flatMap forEach isPaused iterator map off on pause pipe push read
  readable readableAborted readableBuffer readableDidRead readableEncoding readableEnded readableFlowing
  readableHighWaterMark readableLength readableObjectMode reduce removeAllListeners removeListener resume
  setEncoding some take toArray unpipe unshift wrap
node:stream.Transform.prototype: _final _read _transform _write
node:stream.Writable: WritableState fromWeb toWeb writeKnownBuffer
node:stream.Writable.WritableState.prototype: afterWriteTickInfo allBuffers allNoop autoDestroy
  bufferProcessing buffered bufferedRequestCount closeEmitted closed constructed decodeStrings
  defaultEncoding destroyed emitClose ended ending errorEmitted errored finalCalled finished getBuffer
  needDrain objectMode prefinished sync writable writecb writing
node:stream.Writable.prototype: _destroy _undestroy _write closed cork destroy destroyed end errored pipe
  setDefaultEncoding uncork writable writableAborted writableBuffer writableCorked writableEnded
  writableFinished writableHighWaterMark writableLength writableNeedDrain writableObjectMode write
node:stream.finished: finished
node:stream.prototype: eventNames pipe
node:string_decoder.StringDecoder.prototype: end lastChar lastNeed lastTotal text write
node:url.Url.prototype: format parse parseHost resolve resolveObject
node:util.MIMEParams.prototype: delete entries get has keys set toJSON toString values
node:util.MIMEType: parse
node:util.MIMEType.prototype: essence params subtype toJSON toString type
node:util.inspect: colors defaultOptions styles
node:zlib.Deflate.prototype.__proto__: params
node:zlib.Deflate.prototype.__proto__.__proto__: _closed _destroy _final _flush _processChunk _transform
  bytesRead close flush reset
%setIterator%: next
%stringIterator%: next`;

export const refusedMembers = `
SubtleCrypto.prototype: decapsulateBits decapsulateKey encapsulateBits encapsulateKey getPublicKey`;
