#!/usr/bin/env escript
%% Reads one row of operations a line. Prints y or n for each operation, then the remaining rights
%% of a, b and c. The argument is the source file of antidote_crdt_counter_b.
-mode(compile).

main([Source]) ->
    Include = filename:join(filename:dirname(Source), "../include"),
    {ok, Module, Binary} = compile:file(Source, [binary, report_errors, {i, Include}]),
    {module, Module} = code:load_binary(Module, Source, Binary),
    read_rows().

read_rows() ->
    case io:get_line("") of
        eof ->
            ok;
        Line ->
            Operations = [parse(Word) || Word <- string:lexemes(Line, " \n")],
            {Answers, Counter} = lists:mapfoldl(fun run/2, antidote_crdt_counter_b:new(), Operations),
            Rights = [antidote_crdt_counter_b:local_permissions(Id, Counter) || Id <- "abc"],
            io:format("~s ~b,~b,~b~n", [Answers | Rights]),
            read_rows()
    end.

parse([$+, Id | Amount]) -> {increment, {list_to_integer(Amount), Id}};
parse([$-, Id | Amount]) -> {decrement, {list_to_integer(Amount), Id}};
parse([From, $>, To | Amount]) -> {transfer, {list_to_integer(Amount), To, From}}.

run(Operation, Counter) ->
    case antidote_crdt_counter_b:downstream(Operation, Counter) of
        {ok, Effect} ->
            {ok, Next} = antidote_crdt_counter_b:update(Effect, Counter),
            {$y, Next};
        {error, no_permissions} ->
            {$n, Counter}
    end.
