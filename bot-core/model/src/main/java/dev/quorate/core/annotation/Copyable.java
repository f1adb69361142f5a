package dev.quorate.core.annotation;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Generates `XBuilder.With` for a record `X`, which implements it and so has a `with` method for each component.
/// Copy such a record only through those methods, because a call of its constructor can drop or swap a component.
@RecordBuilder.Template(options = @RecordBuilder.Options(enableGetters = false, addStaticBuilder = false))
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface Copyable {}
