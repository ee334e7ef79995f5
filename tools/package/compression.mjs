// Lets web/package use fflate, which is installed in tools/.
export { deflateSync, inflateSync, strFromU8, strToU8, unzipSync, zipSync } from "fflate";
