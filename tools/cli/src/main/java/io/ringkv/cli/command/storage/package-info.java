/** The places that hold backups: directories, and S3-compatible object stores. */
@NullMarked
package io.ringkv.cli.command.storage;

import org.jspecify.annotations.NullMarked;
