package dev.quorate.house;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A method as it is written in a source file.
///
/// - `line`: where its declaration begins, with its annotations
/// - `branches`: one, plus one for each `if`, loop, `catch`, `&&`, `||` and `?:`, also in its lambdas. The cases of
/// a   `switch` do not count, because the compiler demands one for each alternative of a sealed type
record SourceMethod(String name, long line, int branches) {
    private static final Set<Kind> BRANCHES = Set.of(
            Kind.IF,
            Kind.FOR_LOOP,
            Kind.ENHANCED_FOR_LOOP,
            Kind.WHILE_LOOP,
            Kind.DO_WHILE_LOOP,
            Kind.CATCH,
            Kind.CONDITIONAL_AND,
            Kind.CONDITIONAL_OR,
            Kind.CONDITIONAL_EXPRESSION);

    static List<SourceMethod> listIn(String source) {
        var methods = new ArrayList<SourceMethod>();
        var parser = LoneUnderscore.parserOf(source);
        var positions = Trees.instance(parser).getSourcePositions();
        for (var unit : LoneUnderscore.parsed(parser)) {
            new TreeScanner<@Nullable Void, @Nullable Void>() {
                @Override
                public @Nullable Void visitMethod(MethodTree method, @Nullable Void nothing) {
                    var line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method));
                    methods.add(new SourceMethod(method.getName().toString(), line, countBranches(method)));
                    return super.visitMethod(method, null);
                }
            }.scan(unit, null);
        }
        return methods;
    }

    private static int countBranches(MethodTree method) {
        var branches = new ArrayList<Kind>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(com.sun.source.tree.@Nullable Tree tree, @Nullable Void nothing) {
                if (tree != null && BRANCHES.contains(tree.getKind())) {
                    branches.add(tree.getKind());
                }
                return super.scan(tree, null);
            }
        }.scan(method.getBody(), null);
        return 1 + branches.size();
    }
}
