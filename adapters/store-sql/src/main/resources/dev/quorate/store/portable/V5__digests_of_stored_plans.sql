-- No table changes. From here on a request holds its digest, and entries are rewritten in the current form.
-- Earlier releases can read neither, and this version number makes them refuse the store before they act on it.

select 1;
